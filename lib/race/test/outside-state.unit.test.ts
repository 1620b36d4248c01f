// Programs in which clients share, or fail to share, something that isn't a resource.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assertNoRace, clientState, inMemory, race, type Remote } from '..';
import { endsAt, type Handles, increment, shared } from './counter';

for (const isCheckedFirst of [true, false]) {
  const when = isCheckedFirst ? 'before' : 'after';
  test(`a module's Set of events, checked ${when} the first request, is a gap`, async () => {
    const inFlight = new Set<string>();
    async function handle({ counter }: Handles) {
      if (!isCheckedFirst) await counter.read();
      if (inFlight.has('event')) return;
      inFlight.add('event');
      if ((await counter.read()) === 0) await counter.add();
      inFlight.delete('event');
    }
    const result = await race({ shared, clients: { A: handle, B: handle }, atEnd: endsAt(1) });
    assert.deepEqual([result.ok, result.violations], [false, 0]);
    assert.match(`${result}`, /^○[^]*After the same replies, client [AB] .*separate processes/);
  });
}

test("arguments that come from a module's variable are a warning", async () => {
  let nextId = 0;
  const A = ({ counter }: Handles) => counter.write(++nextId);
  const { warnings } = await assertNoRace({ shared, clients: { A } });
  assert.match(warnings[0], /client A sent write\(1\) in one run, but sent write\(\d\) in another/);
});

test('a callback that a shared object keeps is not mistaken for a shared variable', async () => {
  const topic = inMemory(() => {
    let listener = () => {};
    return { subscribe: (each: () => void) => void (listener = each), publish: () => listener() };
  });
  const { warnings } = await assertNoRace({
    shared: { ...shared, topic },
    clients: {
      async A({ topic, counter }) {
        let hasNews = false;
        await topic.subscribe(() => (hasNews = true));
        await counter.read();
        if (hasNews) await counter.add();
      },
      B: ({ topic }) => topic.publish(),
    },
  });
  assert.deepEqual(warnings, []);
});

class Account {
  balance = 100;
  withdraw(amount: number) {
    this.balance -= amount;
  }
}

class Bank {
  accounts = new Map([[1, new Account()]]);
  account() {
    return this.accounts.get(1)!;
  }
  statement() {
    return Object.assign(new Account(), this.account());
  }
  save(account: Account) {
    this.accounts.set(1, account);
  }
  log() {}
}

const atBank = (client: (bank: Remote<Bank>) => Promise<unknown>) =>
  race({
    shared: { bank: inMemory(() => new Bank()) },
    clients: { A: ({ bank }) => client(bank), B: ({ bank }) => client(bank) },
    invariants: { 'never overdrawn': ({ bank }) => bank.account().balance >= -100 },
    sometimes: { 'both finish': (_, { unfinished }) => unfinished.length === 0 },
  });

test('a client that changes its copy of a shared instance is a gap, or a warning if it goes on', async () => {
  const silent = await atBank(async (bank) => (await bank.account()).withdraw(100));
  assert.equal(silent.ok, false);
  assert.match(silent.gaps[0], /changed an object that account returned, and never sent it back/);
  const logged = await atBank(async (bank) => {
    (await bank.account()).withdraw(100);
    await bank.log();
  });
  assert.deepEqual([logged.ok, logged.warnings], [true, silent.gaps]);
});

test('a copy that is only read, is sent back, or was never shared, is no cause for doubt', async () => {
  for (const client of [
    async (bank: Remote<Bank>) => (await bank.account()).balance,
    async (bank: Remote<Bank>) => (await bank.statement()).withdraw(1),
    async (bank: Remote<Bank>) => {
      const account = await bank.account();
      account.withdraw(100);
      await bank.save(account);
    },
  ]) {
    const { ok, warnings } = await atBank(client);
    assert.deepEqual([ok, warnings], [true, []], `${client}`);
  }
});

test('clientState lets a property see what each client believes', async () => {
  const state = clientState(() => ({ isWorking: false }));
  const work = async (all: Handles & { state: { isWorking: boolean } }) => {
    await all.counter.read();
    all.state.isWorking = true;
    await increment(all);
    all.state.isWorking = false;
  };
  const result = await race({
    shared: { ...shared, state },
    clients: { A: work, B: work },
    invariants: { 'one at a time': ({ state }) => !(state.A.isWorking && state.B.isWorking) },
  });
  assert.equal(result.counterexample?.ordering, 'AB');
  assert.match(`${result}`, /state.A was { isWorking: true } and state.B was { isWorking: true }/);
  const same = {};
  const clients = { A: increment, B: increment };
  await assert.rejects(
    race({ shared: { ...shared, state: clientState(() => same) }, clients }),
    /a new object for each client/,
  );
});
