import { toProblem } from './problem'

export interface Progress { stage: 'waiting' | 'thinking' | 'writing', letters: number }
type Line = Progress | { result: unknown } | { code: string }

/** Reads the assistant's lines of progress up to its result. A refusal, or an answer that breaks off, is thrown. */
export async function readResult(reader: Pick<ReadableStreamDefaultReader<Uint8Array>, 'read'>, onProgress: (progress: Progress) => void): Promise<unknown> {
  const decoder = new TextDecoder()
  let rest = ''
  for (let next = await reader.read(); !next.done; next = await reader.read()) {
    const lines = (rest + decoder.decode(next.value, { stream: true })).split('\n')
    rest = lines.pop()!
    for (const line of lines.map(text => JSON.parse(text) as Line)) {
      if ('result' in line) return line.result
      if ('code' in line) throw toProblem(422, line)
      onProgress(line)
    }
  }
  throw toProblem(502, undefined)
}
