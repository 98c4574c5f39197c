import { call } from '@/api/client'
import { perform, showSuccess } from '@/ui/feedback'

/** Reminds the colleagues for whom these matters wait. The server says who was reminded, and which matters it left out. */
export const remind = (ids: string[]) => perform(async () => showSuccess((await call('POST', '/api/workbench/remind', { ids })).said))
