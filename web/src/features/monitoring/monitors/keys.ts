import { call } from '@/api/client'
import { perform, confirmAction, showSuccess } from '@/ui/feedback'

/** Requests new keys, or cancels the request. Returns the loggers that were skipped, each with the reason. */
export async function askKeys(action: 'change' | 'cancel', ids: string[]) {
  if (action === 'change' && !await confirmAction(`为 ${ids.length} 台数采仪生成并下发新密钥，离线设备上线后下发。新密钥不显示。`, '更换密钥')) return []
  const answer = await perform(() =>
    (action === 'change' ? call('POST', '/api/logger-keys/change', { ids }) : call('POST', '/api/logger-keys/cancel', { ids })))
  if (answer?.done) showSuccess(`已${action === 'change' ? '安排' : '取消'}更换 ${answer.done} 台`)
  return [...answer?.refused ?? []]
}

/** Records whether other platforms also use the keys of these loggers. Returns the loggers that were skipped. */
export async function stateSharing(shared: boolean, ids: string[]) {
  if (!shared && !await confirmAction(`确认这 ${ids.length} 台数采仪未用同一把密钥向其他平台上报。此后密钥使用满 90 天即自动更换。`, '仅本平台使用')) return []
  const answer = await perform(() => call('POST', '/api/logger-keys/sharing', { ids, shared }))
  if (answer?.done) showSuccess(`已确认 ${answer.done} 台`)
  return [...answer?.refused ?? []]
}
