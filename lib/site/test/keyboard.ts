import type { Page } from 'playwright-core';

/** Presses the A key of a Russian layout. Playwright's own keyboard has only the US layout. */
export async function pressRussianA(page: Page): Promise<void> {
  const session = await page.context().newCDPSession(page);
  const key = { key: 'ф', code: 'KeyA', windowsVirtualKeyCode: 65 };
  await session.send('Input.dispatchKeyEvent', { type: 'keyDown', text: 'ф', ...key });
  await session.send('Input.dispatchKeyEvent', { type: 'keyUp', ...key });
  await session.detach();
}
