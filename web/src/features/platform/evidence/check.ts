import { toProblem } from '@/api/problem'
// This is the same script that is embedded in the verification page of each bundle.
import { checkBundle, type BundleReport } from '../../../../../src/Qingjian.Evidence/Bundles/Page/check-bundle.js'

export { checkBundle, type BundleReport }

async function fetchOrThrow(path: string): Promise<Response> {
  const answer = await fetch(path)
  if (!answer.ok) throw toProblem(answer.status, await answer.json().catch(() => undefined))
  return answer
}

/** The evidence bundle of an object. */
export const fetchBundle = async (objectType: string, objectId: string) =>
  (await fetchOrThrow(`/api/evidence/${encodeURIComponent(objectType)}/${encodeURIComponent(objectId)}/bundle`)).blob()

/** The published keys of this installation's evidence log. */
export const fetchKeys = async () => (await (await fetchOrThrow('/api/log/keys')).text()).split('\n').filter(Boolean)
