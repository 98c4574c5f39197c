import { Hindrance } from '../ui/feedback'
import type { Bytes } from '../vault/seal'
import type { Medium } from '../vault/store'

const widest = 900
const text = (head: Uint8Array, from: number, to: number) => String.fromCharCode(...head.subarray(from, to))

async function small(picture: CanvasImageSource, width: number, height: number) {
  const canvas = document.createElement('canvas')
  const scale = Math.min(1, widest / Math.max(width, height))
  Object.assign(canvas, { width: Math.round(width * scale), height: Math.round(height * scale) })
  // What is clear would be black in a JPEG.
  const pen = Object.assign(canvas.getContext('2d')!, { fillStyle: '#fff' })
  pen.fillRect(0, 0, canvas.width, canvas.height)
  pen.drawImage(picture, 0, 0, canvas.width, canvas.height)
  const jpeg = await new Promise<Blob | null>(done => canvas.toBlob(done, 'image/jpeg', 0.7))
  return jpeg ? new Uint8Array(await jpeg.arrayBuffer()) : undefined
}

async function ofPhoto(file: Blob) {
  const picture = await createImageBitmap(file)
  try {
    return await small(picture, picture.width, picture.height)
  } finally {
    picture.close()
  }
}

async function ofFilm(file: Blob) {
  const film = Object.assign(document.createElement('video'), { muted: true, playsInline: true, src: URL.createObjectURL(file), currentTime: 0.1 })
  try {
    await new Promise((shown, failed) => { Object.assign(film, { onloadeddata: shown, onerror: failed }); setTimeout(failed, 4000) })
    return await small(film, film.videoWidth, film.videoHeight)
  } finally {
    URL.revokeObjectURL(film.src)
  }
}

/**
 * Opens a file before it is taken, while it can still be made again, and gives a small JPEG of it. HEIC, HEVC and MTS do not open in every browser:
 * of those the beginning must be right, and the server opens them.
 */
export async function glimpseOf(file: Blob, medium: Medium): Promise<Bytes | undefined> {
  if (file.size === 0) throw new Hindrance('这个文件是空的，请重新拍摄或者另选一个。')
  if (medium !== 'photo' && medium !== 'film') return undefined
  try {
    return await (medium === 'photo' ? ofPhoto(file) : ofFilm(file))
  } catch {
    const head = new Uint8Array(await file.slice(0, 200).arrayBuffer())
    const stream = (head[0] === 0x47 && head[188] === 0x47) || (head[4] === 0x47 && head[196] === 0x47)
    const film = text(head, 4, 8) === 'ftyp' || text(head, 0, 4) === '\x1aE\xdf\xa3' || text(head, 8, 11) === 'AVI' || stream
    if (medium === 'film' ? film : /^ftyp(hei|hev|mif1|msf1)/.test(text(head, 4, 12))) return undefined
    throw new Hindrance(`这个${medium === 'photo' ? '照片' : '录像'}打不开，可能已损坏。请重新拍摄或者另选一个。`)
  }
}
