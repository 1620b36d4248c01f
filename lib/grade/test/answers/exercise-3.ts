import type { Answers } from './answers';

export const exercise3: Record<string, Answers> = {
  '3.1': {
    right: [
      "const courierLock = 'c';",
      "const courierLock = 'C.';",
      "const courierLock = ' (c) ';",
      "const courierLock = 'ABCDE'[2];",
      "let courierLock = 'A'; courierLock = 'C';",
    ],
    wrong: [
      ["'C'", "'A'", 'two couriers are called'],
      ["'C'", "'D'", 'continues after its lease has expired'],
      ["'C'", "'E'", 'can pause after it has confirmed its lease'],
      ["'C'", "'CD'", 'has to be one of `A`, `B`, `C`, `D`, `E`.'],
      ["'C'", "'constructor'", 'has to be one of'],
      ["'C'", "['C', 'D']", 'has to be one of'],
    ],
  },
  '3.2': {
    right: [
      `async function assign(order: any, { courier, token, replaces }: any) {
         // This keeps the token if the courier is the same, and reads the result in a later request.
         if ((await order.read()).courier === courier) return true;
         await order.update((row: any) =>
           !row.courier || (replaces && token >= row.token) ? { courier, token } : undefined);
         return (await order.read()).courier === courier;
       }`,
      `async function assign(order: any, { courier, token, replaces }: any) {
         // This rejects an equal token, as the model answer of release 0.3.0 did.
         const now = await order.update((row: any) =>
           !row.courier || (replaces && token > row.token) ? { courier, token } : undefined);
         return now.courier === courier;
       }`,
      `async function assign(order: any, { courier, token, replaces }: any) {
         await order.update((row: any) => row);
         for (;;) {
           try {
             const now = await order.update((row: any) =>
               !row.courier || (replaces && token >= row.token) ? { courier, token } : row);
             return now.courier === courier;
           } catch {}
         }
       }`,
      `function* assign(order: any, { courier, token, replaces }: any): any {
         const row = yield order.update((row: any) => {
           if (row.token === token) return row;
           const refuses = row.courier && !replaces || token < row.token;
           return refuses ? undefined : Object.assign(row, { courier, token });
         });
         return row.courier === courier;
       }`,
      `function* assign(order: any, job: any): any {
         const seen = yield order.read();
         if (seen.courier && !job.replaces) return seen.courier === job.courier;
         const mayHaveIt = (row: any) => !row.courier || (job.replaces && row.token <= job.token);
         const { courier } = yield order.update((row: any) => mayHaveIt(row) ? job : null);
         return courier === job.courier ? 'yes' : '';
       }`,
    ],
    rules: {
      'A free order gets the courier': [
        'isFree || (replaces && !isStale)',
        'replaces ? !isFree && !isStale : isFree',
        'assigned nobody',
      ],
      'Without `replaces`, the courier stays': [
        'isFree || (replaces && !isStale)',
        '!isStale',
        'assigned Kim, but it should assign nobody',
      ],
      'With `replaces`, the courier changes': [
        '|| (replaces && !isStale)',
        '',
        'assigned nobody, but it should assign Kim',
      ],
      'A courier with a higher token stays': [
        'replaces && !isStale',
        'replaces',
        'Ann was assigned with token 3',
      ],
      'A stale job with the same courier keeps the higher token': [
        'isFree ||',
        'isFree || row.courier === courier ||',
        'Kim was assigned with token 3',
        'slow',
      ],
      'The result is true, whoever assigned the courier': [
        'now.courier === courier',
        'now.token === token',
        'A should return `true`',
      ],
      'The result is true after an earlier attempt': [
        'const now =',
        'if (!replaces && (await order.read()).courier) return false;\n  const now =',
        'A should return `true`',
      ],
      'The result is false otherwise': [
        'now.courier === courier',
        'true',
        'Ann has the order, so A should return `false`, but it returned `true`.',
      ],
    },
    wrong: [
      [
        'const now = await order.update((row) => {\n    const isFree = row.',
        'const seen = await order.read();\n  const now = await order.update((row) => {\n    const isFree = seen.',
        'assigned Ola and then Kim, but',
      ],
      ['isFree || ', '', 'assigned nobody'],
      [
        'return { courier, token };',
        'return { courier, token: replaces ? token : row.token };',
        'assigned Ola and then Kim, but',
        'slow',
      ],
      ['now.courier === courier', 'replaces || now.courier === courier', 'A should return `false`'],
      [
        'now.courier === courier',
        '!replaces && now.courier === courier',
        'A should return `true`, but it returned `false`.',
      ],
      [
        'return { courier, token };',
        'Object.assign(row, { courier, token });',
        'changed its copy of the row',
      ],
      ['update((row)', 'update(async (row)', "can't be `async`"],
    ],
  },
  '3.3': {
    right: ["const receiptLock = 'ABCDE'[3];", "let receiptLock = 'A'; receiptLock = 'D';"],
    wrong: [
      ["'D'", "'A'", "doesn't compare your fencing tokens"],
      ["'D'", "'B'", "doesn't charge the customer again"],
      ["'D'", "'C'", "doesn't allow the work to be skipped"],
    ],
  },
  '3.4': {
    right: [
      'const sendReceipt = (mail: any, { customer, order, text }: any) => mail.send(`Dear ${customer}: ${text}`, `${customer}/${order}`);',
      'function* sendReceipt(mail: any, { order, text }: any): any { return yield mail.send(text, `${order}: ${text}`); }',
      `function* sendReceipt(mail: any, { order, text }: any): any {
         while (!(yield mail.send(text, order)));
       }`,
    ],
    rules: {
      'Two workers send only one receipt': [
        'receipt.order',
        'receipt.token',
        'Ann received 2 receipts for order 7.',
      ],
      'Each order gets a receipt': [
        'receipt.order',
        'receipt.customer',
        'Ann received no receipt for order 8.',
      ],
      'Equal texts are both sent': [
        'receipt.order',
        'receipt.text',
        'Orders 7 and 8 have the same text',
        'slow',
      ],
      'A lost request is retried': [
        'text, key);',
        'text, key).catch(() => false);',
        'a lost request has to be retried',
        'slow',
      ],
    },
    wrong: [
      [
        '`receipt-${receipt.order}`',
        'String(Math.random())',
        'Ann received 2 receipts for order 7.',
      ],
      ['receipt.order', 'receipt.customer + receipt.text', 'Orders 7 and 8 have the same text'],
      ['return await', 'return; await', 'Ann received no receipt for order 7.'],
      ['receipt.order', 'receipt.order + Date.now()', 'Ann received 2 receipts'],
      ['receipt.order', 'receipt.order + new Date().toDateString()', 'Ann received 2 receipts'],
    ],
  },
  '3.5': {
    right: ["const payoutLock = 'ABCDE'[1];", "let payoutLock = 'A'; payoutLock = 'B';"],
    wrong: [
      ["'B'", "'A'", 'pay the same total twice'],
      ["'B'", "'C'", 'clocks differ'],
      ["'B'", "'D'", 'close the day again'],
    ],
  },
  '3.6': {
    right: [
      `const payouts = {
         async close(day: any) {
           // A total of 0 marks the day as paid.
           await day.update((row: any) => ({ ...row, isClosed: true }));
           await day.update((row: any) => row.total ? { ...row, total: 0, transfers: [row.total] } : undefined);
         },
         book: async (day: any, amount: number) =>
           !(await day.update((row: any) => row.isClosed ? row : { ...row, total: row.total + amount })).isClosed,
       };`,
      `const payouts = {
         *shut(day: any): any {
           yield day.update((row: any) => row.isClosed ? row : { ...row, isClosed: true, transfers: [row.total] });
         },
         *close(day: any): any { yield* this.shut(day) },
         *book(day: any, amount: number): any {
           return !(yield day.update((row: any) => row.isClosed ? row : { ...row, total: row.total + amount })).isClosed;
         },
       };`,
      `const payouts = {
         ifOpen: (day: any, change: any) => day.update((row: any) => row.isClosed ? undefined : change(row)),
         async close(day: any) {
           await this.ifOpen(day, ({ total }: any) => ({ isClosed: true, total: 0, transfers: [total] }));
         },
         async book(day: any, amount: number) {
           return !(await this.ifOpen(day, (row: any) => ({ ...row, total: row.total + amount }))).isClosed;
         },
       };`,
      `class Payouts {
         *change(day: any, change: (row: any) => void): any {
           const done = yield day.update((row: any) => {
             if (!row.isClosed) change(row);
             return row;
           });
           return !done.isClosed;
         }
         close = (day: any) => this.change(day, (row) => {
           row.isClosed = true;
           row.transfers.push(row.total);
         });
         book = (day: any, amount: number) => this.change(day, (row) => (row.total += amount));
       }
       const payouts = new Payouts();`,
      `const payouts = {
         *close(day: any): any {
           while (!(yield day.read()).isClosed)
             yield day.update((row: any) => row.isClosed ? null : { isClosed: true, total: row.total, transfers: [row.total] });
         },
         *book(day: any, amount: number): any {
           let isBooked = false;
           yield day.update(({ isClosed, total }: any) => {
             isBooked = !isClosed;
             return isBooked && { isClosed, total: total + amount, transfers: [] };
           });
           return isBooked;
         },
       };`,
    ],
    rules: {
      'There is at most one transfer': [
        'if (row.isClosed) return;\n      return { ...row, isClosed',
        'return { ...row, isClosed',
        'The bank paid 70 and 70, but',
      ],
      '`transfers` is a list': [
        'transfers: [row.total]',
        'transfers: row.total as any',
        '`transfers` has to be a list',
      ],
      'There is a transfer': ['transfers: [row.total]', '', 'The bank paid nothing'],
      'The transfer includes every payout': [
        'await day.update((row) => {\n      if (row.isClosed) return;\n      return { ...row, isClosed: true, transfers: [row.total]',
        'const { total } = await day.read();\n    await day.update((row) => {\n      if (row.isClosed) return;\n      return { ...row, isClosed: true, transfers: [total]',
        "The day's total is 100, but the bank paid 70.",
      ],
      '`close` closes the day': [
        'isClosed: true, transfers',
        'total: 0, transfers',
        'exactly one transfer',
      ],
      '`close` closes an empty day': [
        'if (row.isClosed) return;\n      return { ...row, isClosed: true, transfers',
        'if (row.total <= 0) return;\n      return { isClosed: true, total: 0, transfers',
        '`close` has to close a day even if its total is 0',
      ],
      'Concurrent payouts are both added': [
        'const { isClosed } = await day.update((row) => {\n      if (row.isClosed) return;\n      return { ...row, total: row.total',
        'const { total } = await day.read();\n    const { isClosed } = await day.update((row) => {\n      if (row.isClosed) return;\n      return { ...row, total: total',
        'it is 90.',
        'slow',
      ],
      'A closed day stays unchanged': [
        'if (row.isClosed) return;\n      return { ...row, total',
        'return { ...row, total',
        'should be 70, but it is 100.',
      ],
      '`book` returns false on a closed day': [
        'return !isClosed;',
        'return true;',
        '`book` should return `false`',
      ],
      '`book` returns true on an open day': [
        'return !isClosed;',
        'if (isClosed) return false;',
        '`book` should return `true`',
      ],
      '`book` reports only its own payout': [
        'const { isClosed } = await day.update((row) => {\n      if (row.isClosed) return;\n      return { ...row, total: row.total + amount };\n    });\n    return !isClosed;',
        'const before = await day.read();\n    const after = await day.update((row) => row.isClosed ? row : { ...row, total: row.total + amount });\n    return after.total > before.total;',
        'should pay 110, but it paid 90',
        'slow',
      ],
    },
    wrong: [
      [
        'const { isClosed } = await day.update((row) => {\n      if (row.isClosed) return;\n      return { ...row, total: row.total + amount };\n    });\n    return !isClosed;',
        'return false;',
        'it is 70.',
      ],
      [
        'transfers: [row.total]',
        'total: 0, transfers: [70]',
        '`book` returned `true` to C, so the bank should pay 100, but it paid 70.',
      ],
      ['row.total + amount', 'row.total + 30', 'it is 130.', 'slow'],
      [
        'if (row.isClosed) return;\n      return { ...row, isClosed',
        'if (row.isClosed && row.total > 0) return;\n      return { ...row, isClosed',
        'The bank paid 0 and 0, but',
        'slow',
      ],
    ],
  },
  '3.7': {
    right: [
      "const brokenLock = { sample: 'Sample 3.', ordering: 'a, p, b, a' };",
      "const brokenLock = { ordering: 'BPAB', sample: 3 };",
      "const brokenLock = { sample: '3', ordering: 'AAPB' + 'BA' };",
    ],
    wrong: [
      ['3', '2', "Sample 2 isn't the broken one. The script compares"],
      ['3', '5', 'has to be one of `1`, `2`, `3`, `4`.'],
      ['APBA', 'AAB', 'After `AAB`, only A holds the lock.'],
      ['APBA', 'APCA', 'has to be a string of the letters A, B and P'],
      ['3', "'toString'", 'has to be one of'],
      ['APBA', 'APBAP', 'no client holds the lock'],
    ],
  },
  '3.8': {
    right: [
      `async function addTip(file: any, { id, amount }: any): Promise<boolean> {
         const { total, seen = new Set(), version } = await file.get();
         if (seen.has(id)) return true;
         const stored = await file.put({ total: total + amount, seen: seen.add(id) }, version).catch(() => false);
         return stored || addTip(file, { id, amount });
       }`,
      `function* addTip(file: any, tip: any): any {
         const { version, ...content } = yield file.get();
         if (content[tip.id]) return true;
         content.total += content[tip.id] = tip.amount;
         return (yield file.put(content, version)) || (yield* addTip(file, tip));
       }`,
      `function* addTip(file: any, tip: any): any {
         let done = false;
         while (!done) {
           const { tips = [], version } = yield file.get();
           const all = [...tips.filter(({ id }: any) => id !== tip.id), tip];
           const total = all.reduce((sum, { amount }) => sum + amount, 0);
           done = yield file.put({ total, tips: all }, version);
         }
         return 1;
       }`,
    ],
    rules: {
      'Every tip is included': [
        'if (await file.put(content, version)) return true;',
        'return await file.put(content, version);',
        'the total should be 10, but it is',
      ],
      'No tip is included twice': [
        'if (ids.includes(tip.id)) return true;',
        '',
        'should be 10, but it is 15.',
      ],
      'The result is true': [
        'if (ids.includes(tip.id)) return true;',
        'if (ids.includes(tip.id)) return false;',
        'A should return `true`, but it returned `false`.',
      ],
    },
    wrong: [
      ['[...ids, tip.id]', '[tip.id]', 'should be 10, but it is 15.'],
      [
        'if (ids.includes(tip.id)) return true;\n    const content = { total: total + tip.amount, ids: [...ids, tip.id]',
        'if (ids.includes(tip.amount)) return true;\n    const content = { total: total + tip.amount, ids: [...ids, tip.amount]',
        'should be 10, but it is 5.',
      ],
      ['await file.get()', 'file.get()', 'no `await` before your call to `get`'],
      ['ids.includes', 'ids.join().includes', 'but it is 5.'],
      [
        'file.put(content, version)',
        'file.put(content, version).catch(() => true)',
        'but it is 5.',
      ],
    ],
  },
};
