import { toProblem } from './problem'
import type { StoredFile } from './served'

let activeUploads = 0
// The browser asks before it leaves the page while a file is on its way.
function warnBeforeLeaving(event: BeforeUnloadEvent) {
  event.preventDefault()
  // Browsers before Chrome 119 look only here.
  event.returnValue = true
}
function countUploads(by: 1 | -1) {
  activeUploads += by
  if (activeUploads === 1 && by === 1) window.addEventListener('beforeunload', warnBeforeLeaving)
  if (activeUploads === 0) window.removeEventListener('beforeunload', warnBeforeLeaving)
}

/** Uploads a file and reports 0..1 to `progress`. Throws Problem (wrong type, too large, no storage space, aborted through `signal`). */
export function upload(file: Blob, name: string, progress: (part: number) => void = () => {}, signal?: AbortSignal): Promise<StoredFile> {
  const form = new FormData()
  form.append('file', file, name)
  return new Promise((resolve, reject) => {
    // fetch cannot report upload progress.
    const request = new XMLHttpRequest()
    request.open('POST', '/api/files')
    request.responseType = 'json'
    request.setRequestHeader('X-Requested-With', 'qingjian')
    request.upload.onprogress = event => { if (event.lengthComputable) progress(event.loaded / event.total) }
    request.onload = () => {
      if (request.status >= 200 && request.status < 300) resolve(request.response as StoredFile)
      else reject(toProblem(request.status, request.response))
    }
    request.onerror = request.onabort = () => reject(toProblem(0, undefined))
    request.onloadend = () => countUploads(-1)
    signal?.addEventListener('abort', () => request.abort())
    countUploads(1)
    request.send(form)
  })
}
