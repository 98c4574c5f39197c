import { kinds } from '@/api/words'
import type { StateWord } from '@/ui/tone'

/** Labels for the types of log entries. */
export const typeWords: Readonly<Record<string, string>> = {
  'evidence.add': '证据入库', 'case.step': '办理步骤', decision: '决定', 'reading.batch': '监测数据批次',
  'audit.batch': '审计记录批次', config: '配置变更', key: '密钥更换', publish: '公开',
}

/** The kind of an object in words. */
export const objectWord = (type: string) => kinds[type] ?? '其他'

/** The possible results of verifying a bundle, each with its label, colour and meaning. */
export const verdicts: Readonly<Record<string, StateWord & { meaning: string }>> = {
  intact: { word: '完好', tone: 'good', meaning: '文件、条目、证明和签名全部相符。' },
  tampered: { word: '与存证不符', tone: 'bad', meaning: '至少一处与签名时不同，见下方问题；请保留原包并联系出具单位。' },
  unreadable: { word: '无法读取', tone: 'near', meaning: '该证据包不完整，请重新下载后核验。' },
}

export const faultWords: Readonly<Record<string, string>> = {
  EntryMalformed: '条目格式不符', ProofWrong: '包含证明不成立', FileChanged: '文件内容已改变', FileMissing: '缺少文件',
  FileUnproven: '没有条目能证明', CheckpointRefused: '检查点不可信', KeyWrong: '公钥损坏', Unreadable: '无法读取',
}

export const refusalWords: Readonly<Record<string, string>> = {
  NotText: '不是规范的文本', NoSignatures: '没有签名', MalformedSignature: '签名行格式不符', BadSignature: '签名不成立',
  NoKnownKey: '非受信任的公钥签署', MalformedCheckpoint: '内容格式不符', OtherOrigin: '非该日志的检查点',
  'other-archive': '该文件为 RAR 或 7z 压缩包，请使用原始的证据包（zip）', password: '压缩包已加密，请使用原始的证据包',
  'old-browser': '该证据包曾被重新压缩，当前浏览器无法解压，请使用原始证据包或 qj-verify',
}

export const contentWords: Readonly<Record<string, string>> = {
  none: '不随包提供', same: '相符', changed: '已改变', missing: '缺少',
}

/** The possible states of one item of a verified bundle. */
export const itemStates = {
  whole: { word: '完好', tone: 'good' }, changed: { word: '已被改动', tone: 'bad' }, missing: { word: '缺失', tone: 'bad' },
  unproven: { word: '无法证明', tone: 'bad' },
} as const satisfies Record<string, StateWord>
