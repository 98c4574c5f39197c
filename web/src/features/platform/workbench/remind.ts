import { call } from '@/api/client'
import { showSuccess, useBusy } from '@/ui/feedback'

const { busy, run } = useBusy()
/** Reminds the colleagues for whom these matters wait. The server says who was reminded, and which matters it left out. */
export const remind = (ids: string[]) => busy.value || run(async () => showSuccess((await call('POST', '/api/workbench/remind', { ids })).said))
