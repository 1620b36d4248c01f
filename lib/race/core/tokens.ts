// Gives each client the same random tokens in every run, and different ones from other clients.
import { running } from './host';
import type { Patches } from './patches';

/**
 * Libraries such as nanoid and uuid fetch 128 bytes or more at once, and keep them in a pool that
 * all clients and the code outside the search share. Seeded bytes in such a pool would come round
 * again in a later run, as a duplicate token, so larger requests get real random bytes.
 */
const MAX_TOKEN_BYTES = 127;

type WebCrypto = { getRandomValues: unknown; randomUUID?: unknown };

/** Overwrites real random bytes with the actor's own, unless they may be a library's pool. */
export function seedToken(bytes: Uint8Array): void {
  if (bytes.length <= MAX_TOKEN_BYTES) running.actor?.fillRandom?.(bytes);
}

/** Returns a view of the bytes of a buffer or a typed array, without copying them. */
export function bytesOf(data: ArrayBufferView | ArrayBufferLike): Uint8Array {
  if (!ArrayBuffer.isView(data)) return new Uint8Array(data);
  return new Uint8Array(data.buffer, data.byteOffset, data.byteLength);
}

/** Makes `getRandomValues` and `randomUUID` return seeded values to actors. */
export function seedWebCrypto(patches: Patches, crypto: WebCrypto): void {
  patches.intercept(crypto, 'getRandomValues', (callReal) => {
    const array = callReal() as ArrayBufferView;
    seedToken(bytesOf(array));
    return array;
  });
  seedUuids(patches, crypto);
}

/** Makes `randomUUID` return seeded UUIDs to actors. */
export function seedUuids(patches: Patches, crypto: WebCrypto): void {
  if (!crypto.randomUUID) return; // A browser only has it on secure origins.
  patches.intercept(crypto, 'randomUUID', (callReal) => {
    const real = callReal();
    if (!running.actor?.fillRandom) return real;
    const bytes = new Uint8Array(16);
    running.actor.fillRandom(bytes);
    // RFC 9562 reserves these bits for the version and the variant.
    bytes[6] = 0x40 | (bytes[6] & 0x0f);
    bytes[8] = 0x80 | (bytes[8] & 0x3f);
    const hex = Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
    return hex.replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
  });
}
