import { toProblem } from './problem'
import type { StoredFile } from './served'

let running = 0
// The browser asks before it leaves the page while a file is on its way.
function stay(event: BeforeUnloadEvent) {
  event.preventDefault()
  // Browsers before Chrome 119 look only here.
  event.returnValue = true
}
function count(by: 1 | -1) {
  running += by
  if (running === 1 && by === 1) window.addEventListener('beforeunload', stay)
  if (running === 0) window.removeEventListener('beforeunload', stay)
}

/** Stores a file; `progress` hears 0..1 while it goes up. Throws Problem (wrong type, too large, no room, given up through `signal`). */
export function upload(file: Blob, name: string, progress: (part: number) => void = () => {}, signal?: AbortSignal): Promise<StoredFile> {
  const form = new FormData()
  form.append('file', file, name)
  return new Promise((resolve, reject) => {
    // fetch cannot tell how much has gone up.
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
    request.onloadend = () => count(-1)
    signal?.addEventListener('abort', () => request.abort())
    count(1)
    request.send(form)
  })
}
