import { call, Problem } from '@/api/client'
import { attachments } from '@/api/words'
import { sizeText } from '@/ui/format'

/** Uploads files to a complaint, one after the other. Returns the files that were not accepted, and a text that names each of them with the reason. */
export async function sendFiles(code: string, files: readonly File[], onFileStart?: (at: number) => void) {
  const left: File[] = []
  const reasons = new Map<string, string>()
  for (const [at, file] of files.entries()) {
    onFileStart?.(at)
    const why = await tryUpload(code, file)
    if (why === undefined) continue
    left.push(file)
    reasons.set(why, `${reasons.get(why) ?? ''}“${file.name}”`)
  }
  return { left, said: [...reasons].map(([why, names]) => `${names}上传失败：${why}`).join('') }
}

async function tryUpload(code: string, file: File): Promise<string | undefined> {
  if (file.size > attachments.most) return `超过 ${sizeText(attachments.most)}，请截取关键的一段再选。`
  const form = new FormData()
  form.append('file', file)
  try {
    await call('POST', `/api/public/complaints/${encodeURIComponent(code)}/files`, form as never)
    return undefined
  }
  catch (thrown) { return thrown instanceof Problem ? thrown.title : '连接失败，请检查网络后重试。' }
}
