import { ElMessageBox } from 'element-plus'
import { call } from '@/api/client'
import type { Schemas } from '@/api/served'
import { perform, confirmAction, showSuccess } from '@/ui/feedback'

/** Held packets by their ids, and all plain ones of some MNs. */
interface Held { ids: string[], plainOf?: string[] }

export function sayReplayed(result: Schemas['ReplayResult']) {
  const held = Object.values(result.stillHeld).reduce((sum, one) => sum + one, 0)
  showSuccess(held === 0 ? `已重放入库 ${result.released} 条` : `已重放入库 ${result.released} 条，仍有 ${held} 条不符合要求，留在隔离区`)
}

export async function reasonFor(title: string): Promise<string | undefined> {
  try {
    const { value } = await ElMessageBox.prompt('请写明理由，将记入审计记录', title, {
      confirmButtonText: title, cancelButtonText: '取消', inputPattern: /\S{2,}/, inputErrorMessage: '请填写理由',
    })
    return value
  }
  catch {
    return undefined
  }
}

/** Puts packets through admission again. For plain ones of a logger with a key, the person is asked whether he vouches for them. */
export async function releaseHeld(held: Held, allowTime: boolean) {
  const reason = await reasonFor('重放')
  if (!reason) return
  const send = (allowPlain: boolean) => perform(() => call('POST', '/api/quarantine/release', { ...held, allowTime, allowPlain, reason }))
  const first = await send(false)
  if (!first) return
  const plain = first.stillHeld['unencrypted']
  const vouched = plain && await confirmAction(`有 ${plain} 条报文应加密而未加密，可能是他人冒发。请确认已核实其来源；放行后这些数据参与判定。`, '放行')
  const second = vouched ? await send(true) : undefined
  sayReplayed(second ? { ...second, released: first.released + second.released } : first)
}

export async function dismissHeld(held: Held) {
  const reason = await reasonFor('忽略')
  if (reason) await perform(() => call('POST', '/api/quarantine/dismiss', { ...held, reason }), '已忽略')
}
