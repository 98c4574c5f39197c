import { asProblem } from '@/api/problem'

/**
 * What it means that something could not be sent.
 * - `unanswered`: the line or the session is gone, so nothing else would get through either.
 * - `temporary`: the server cannot take this one now, for example after a conflict or while it only reads.
 * - `refused`: the server finds fault with it.
 */
export function failureOf(thrown: unknown) {
  const { status, message, errors } = asProblem(thrown)
  const kind = [0, 401, 429, 502, 504].includes(status) ? 'unanswered' : [400, 403, 404, 413, 422].includes(status) ? 'refused' : 'temporary'
  return { kind, status, reason: Object.values(errors).flat()[0] ?? message } as const
}
