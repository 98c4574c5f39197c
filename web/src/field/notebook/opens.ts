import { Hindrance } from '../ui/feedback'
import type { Bytes } from '../vault/seal'
import type { Medium } from '../vault/store'

const maxSide = 900
const readText = (head: Uint8Array, from: number, to: number) => String.fromCharCode(...head.subarray(from, to))

async function makeThumbnail(picture: CanvasImageSource, width: number, height: number) {
  const canvas = document.createElement('canvas')
  const scale = Math.min(1, maxSide / Math.max(width, height))
  Object.assign(canvas, { width: Math.round(width * scale), height: Math.round(height * scale) })
  // Transparent areas would be black in a JPEG, so the canvas is filled with white first.
  const context = Object.assign(canvas.getContext('2d')!, { fillStyle: '#fff' })
  context.fillRect(0, 0, canvas.width, canvas.height)
  context.drawImage(picture, 0, 0, canvas.width, canvas.height)
  const jpeg = await new Promise<Blob | null>(done => canvas.toBlob(done, 'image/jpeg', 0.7))
  return jpeg ? new Uint8Array(await jpeg.arrayBuffer()) : undefined
}

async function photoThumbnail(file: Blob) {
  const picture = await createImageBitmap(file)
  try {
    return await makeThumbnail(picture, picture.width, picture.height)
  } finally {
    picture.close()
  }
}

async function filmThumbnail(file: Blob) {
  const film = Object.assign(document.createElement('video'), { muted: true, playsInline: true, src: URL.createObjectURL(file), currentTime: 0.1 })
  try {
    await new Promise((shown, failed) => { Object.assign(film, { onloadeddata: shown, onerror: failed }); setTimeout(failed, 4000) })
    return await makeThumbnail(film, film.videoWidth, film.videoHeight)
  } finally {
    URL.revokeObjectURL(film.src)
  }
}

/** Opens a file before accepting it, while it can still be retaken, and returns a JPEG thumbnail. HEIC, HEVC and MTS do not open in every browser: for these
 * only the file header is checked, and the server opens them. */
export async function glimpseOf(file: Blob, medium: Medium): Promise<Bytes | undefined> {
  if (file.size === 0) throw new Hindrance('该文件为空，请重新拍摄或另选一个。')
  if (medium !== 'photo' && medium !== 'film') return undefined
  try {
    return await (medium === 'photo' ? photoThumbnail(file) : filmThumbnail(file))
  } catch {
    const head = new Uint8Array(await file.slice(0, 200).arrayBuffer())
    const isMtsStream = (head[0] === 0x47 && head[188] === 0x47) || (head[4] === 0x47 && head[196] === 0x47)
    const film = readText(head, 4, 8) === 'ftyp' || readText(head, 0, 4) === '\x1aE\xdf\xa3' || readText(head, 8, 11) === 'AVI' || isMtsStream
    if (medium === 'film' ? film : /^ftyp(hei|hev|mif1|msf1)/.test(readText(head, 4, 12))) return undefined
    throw new Hindrance(`这个${medium === 'photo' ? '照片' : '录像'}无法打开，可能已损坏。请重新拍摄或另选一个。`)
  }
}
