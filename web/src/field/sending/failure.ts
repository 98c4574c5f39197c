import { asProblem } from '@/api/problem'

/** Classifies a failure to send. `unanswered`: the connection or the session is lost, so nothing else would get through either. `temporary`: the server cannot
 * accept this item now, for example after a conflict or while it is read-only. `refused`: the server rejects the item as invalid. */
export function failureOf(thrown: unknown) {
  const { status, message, errors } = asProblem(thrown)
  const kind = [0, 401, 429, 502, 504].includes(status) ? 'unanswered' : [400, 403, 404, 413, 422].includes(status) ? 'refused' : 'temporary'
  return { kind, status, reason: Object.values(errors).flat()[0] ?? message } as const
}
