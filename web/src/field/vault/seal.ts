export type Bytes = Uint8Array<ArrayBuffer>

export const utf8 = (text: string) => new TextEncoder().encode(text) as Bytes
export const textOf = (bytes: Bytes) => new TextDecoder().decode(bytes)
export const hex = (bytes: Uint8Array) => [...bytes].map(byte => byte.toString(16).padStart(2, '0')).join('')
export const random = (length: number) => crypto.getRandomValues(new Uint8Array(length))
export const newId = () => hex(random(16))
export const digest = async (bytes: Bytes) => hex(new Uint8Array(await crypto.subtle.digest('SHA-256', bytes)))
export const fromBase64 = (text: string) => Uint8Array.from(atob(text), letter => letter.charCodeAt(0))

export function base64(bytes: Bytes | ArrayBuffer) {
  const all = new Uint8Array(bytes)
  let text = ''
  for (let at = 0; at < all.length; at += 8192) text += String.fromCharCode(...all.subarray(at, at + 8192))
  return btoa(text)
}

export const keyOf = (secret: Bytes) => crypto.subtle.importKey('raw', secret, 'AES-GCM', false, ['encrypt', 'decrypt'])

/** Encrypts with AES-GCM and prepends a fresh IV. `place` is authenticated too, so data moved to another file or position cannot be decrypted. */
export async function seal(key: CryptoKey, bytes: Bytes, place: string): Promise<Bytes> {
  const iv = random(12)
  const ciphertext = await crypto.subtle.encrypt({ name: 'AES-GCM', iv, additionalData: utf8(place) }, key, bytes)
  const sealed = new Uint8Array(12 + ciphertext.byteLength)
  sealed.set(iv)
  sealed.set(new Uint8Array(ciphertext), 12)
  return sealed
}

/** Decrypts the data. Throws if the key or the place differs, or if the data were changed. */
export const unseal = async (key: CryptoKey, sealed: Bytes, place: string): Promise<Bytes> =>
  new Uint8Array(await crypto.subtle.decrypt({ name: 'AES-GCM', iv: sealed.subarray(0, 12), additionalData: utf8(place) }, key, sealed.subarray(12)))
