import assert from 'node:assert/strict';
import { test } from 'node:test';
import fc from 'fast-check';
import { parsePrices } from './parse-prices';
import { readPriceFile } from './price-file';
import { needsShipped, shippedCourse } from '../../test/shipped';

const parse = (file: string | Buffer) => parsePrices(Buffer.from(file), 'data/monday.csv');

test("the course's files are read in cents", needsShipped(['data/monday.csv']), () => {
  process.chdir(shippedCourse());
  const prices = { tea: 450, coffee: 790, sugar: 180, soap: 360 };
  assert.deepEqual(readPriceFile('monday'), { file: 'monday.csv', upload: 1, prices });
  assert.throws(() => readPriceFile('friday' as 'monday'), /Use monday or tuesday/);
});

test('a file as editors and spreadsheets save it gives the same prices', () => {
  for (const file of [
    'product;price\nthé;4,50',
    'product,price\n"thé",4.5',
    'product,price\nthé,$4.50',
    'product,price\nthé,4.50E+00',
    'product;price\nthé;4,500000e+00',
    'product,price\nthé,45E-1',
    'product,price,"stock\r\nlevel"\r\nthé,4.50,"3\r\n\r\n""boxes"", 2 bags"\r\n',
    'product,price\nthé,"4,50 €"',
    '\ufeff"Product", Price \r\n\r\n thé , 4.50\r\n,\r\n',
    'Store 17\r\rprice\tstock\tproduct\r4.50\t3\tthé',
    'product,price,\nthe\u0301,4.50,',
    Buffer.from('\ufeffproduct,price\nthé,4.50', 'utf16le'),
    Buffer.from('\ufeffproduct,price\nthé,4.50', 'utf16le').swap16(),
    Buffer.from('product;price\nthé;4,50 \x80', 'latin1'),
  ]) {
    assert.deepEqual(parse(file), { thé: 450 }, String(file));
  }
});

test('what could be misread is refused with file and line', () => {
  for (const [line, reason] of [
    ['tea;4,50', 'separated by "," as in the header'],
    ['tea,4,50', 'separated by'],
    ['tea,', 'a product and a price'],
    [',4.50', 'a product and a price'],
    ['tea,1.234', 'write the price "1.234"'],
    ['tea,-4.50', 'write the price'],
    ['tea,free', 'write the price'],
    ['tea,4.505E+00', 'write the price'],
    ['tea,4.00638E+12', 'write the price'],
    ['tea,1E+999', 'write the price'],
    ['"tea,4.50\ncoffee,7.90\nnails 2",0.10', 'quotation mark'],
    ['"tea,4.50\n"coffee",7.90', 'quotation mark'],
    ['"tea,4.50', 'quotation mark'],
    ['Total,3.60', 'a total is not a product'],
    ['soap,1', '"soap" has a price already'],
  ]) {
    const message = new RegExp(`^data/monday.csv, line 4: .*${reason}`);
    assert.throws(() => parse(`product,price\nsoap,3.60\n\n${line}\n`), { message }, line);
  }
  assert.throws(() => parse('tea,4.50'), /line 1: the header/);
  assert.throws(() => parse('product,price\n'), /line 1: no prices/);
});

test('a quoted line break is part of its field, and later lines keep their numbers', () => {
  const file = 'product,price\r\n"green\r\ntea",4.50\r\nsoap,3.60\r\n';
  assert.deepEqual(parse(file), { 'green\ntea': 450, soap: 360 });
  assert.throws(() => parse(`${file}sugar,free`), /line 5: write the price/);
});

test('a price in scientific notation is read to the cent', () => {
  const property = fc.property(fc.nat(), (cents) => {
    assert.deepEqual(parse(`product,price\ntea,${(cents / 100).toExponential()}`), { tea: cents });
  });
  fc.assert(property, { seed: 17 });
});

test('a price survives the way that its country writes it', () => {
  const formats = [
    ['en-US', 'USD'],
    ['de-DE', 'EUR'],
    ['fr-FR', 'EUR'],
  ].map(([locale, currency]) => new Intl.NumberFormat(locale, { style: 'currency', currency }));
  const property = fc.property(fc.nat(), fc.constantFrom(...formats), (cents, { format }) => {
    assert.deepEqual(parse(`product,price\ntea,"${format(cents / 100)}"`), { tea: cents });
  });
  fc.assert(property, { seed: 17 });
});
