import { toProblem } from './problem'

type Line = { done: number, total: number } | { name: string, size: number } | { code: string, title: string }
const NEW_LINE = 10

/** Reads lines of progress, then the file behind the line that names it. A refusal, or an answer that breaks off, is thrown. */
export async function readInSteps(
  reader: Pick<ReadableStreamDefaultReader<Uint8Array>, 'read'>, onProgress: (done: number, total: number) => void): Promise<{ name: string, content: Blob }> {
  const decoder = new TextDecoder()
  const parts: BlobPart[] = []
  let partialLine = ''
  let file: { name: string, size: number } | undefined
  for (let next = await reader.read(); !next.done; next = await reader.read()) {
    let rest = next.value
    while (!file && rest.length) {
      const end = rest.indexOf(NEW_LINE) + 1 || rest.length
      partialLine += decoder.decode(rest.subarray(0, end), { stream: true })
      rest = rest.subarray(end)
      if (!partialLine.endsWith('\n')) break
      const line = JSON.parse(partialLine) as Line
      partialLine = ''
      if ('code' in line) throw toProblem(422, line)
      if ('name' in line) file = line
      else onProgress(line.done, line.total)
    }
    parts.push(rest.slice())
  }
  const content = new Blob(parts)
  if (file?.size !== content.size) throw toProblem(503, undefined)
  return { name: file.name, content }
}
