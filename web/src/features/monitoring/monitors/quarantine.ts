import { ElMessageBox } from 'element-plus'
import { call } from '@/api/client'
import type { Schemas } from '@/api/served'
import { perform, confirmAction, showSuccess } from '@/ui/feedback'

/** A selection of quarantined packets: by id, plus all unencrypted packets of the MNs in `plainOf`. */
interface HeldSelection { ids: string[], plainOf?: string[] }

export function sayReplayed(result: Schemas['ReplayResult']) {
  const held = Object.values(result.stillHeld).reduce((sum, one) => sum + one, 0)
  showSuccess(held === 0 ? `已重放入库 ${result.released} 条` : `已重放入库 ${result.released} 条，仍有 ${held} 条不符合要求，留在隔离区`)
}

export async function reasonFor(title: string): Promise<string | undefined> {
  try {
    const { value } = await ElMessageBox.prompt('请填写理由，将记入审计记录', title, {
      confirmButtonText: title, cancelButtonText: '取消', inputPattern: /\S{2,}/, inputErrorMessage: '请填写理由',
    })
    return value
  }
  catch {
    return undefined
  }
}

/** Runs packets through admission again. For unencrypted packets from a logger that has a key, the user is asked to vouch for them. */
export async function releaseHeld(held: HeldSelection, allowTime: boolean) {
  const reason = await reasonFor('重放')
  if (!reason) return
  const send = (allowPlain: boolean) => perform(() => call('POST', '/api/quarantine/release', { ...held, allowTime, allowPlain, reason }))
  const firstResult = await send(false)
  if (!firstResult) return
  const plainCount = firstResult.stillHeld['unencrypted']
  const vouched = plainCount && await confirmAction(`有 ${plainCount} 条报文应加密而未加密，可能是他人冒发。请确认已核实其来源；放行后这些数据参与判定。`, '放行')
  const secondResult = vouched ? await send(true) : undefined
  sayReplayed(secondResult ? { ...secondResult, released: firstResult.released + secondResult.released } : firstResult)
}

export async function dismissHeld(held: HeldSelection) {
  const reason = await reasonFor('忽略')
  if (reason) await perform(() => call('POST', '/api/quarantine/dismiss', { ...held, reason }), '已忽略')
}
