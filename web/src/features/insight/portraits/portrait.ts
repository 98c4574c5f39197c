import { today } from '@/ui/format'

export const kinds: Record<string, { word: string, none: string }> = {
  enterprise: { word: '企业', none: '已登记行业的企业均有画像。' },
  industry: { word: '行业', none: '行业按企业档案中的大类划分。' },
  park: { word: '园区', none: '在 一源一档 › 数据导入 › 功能区、保护区和园区 中导入园区的边界，位于其中的企业就算园区的企业。' },
  agency: { word: '执法机构', none: '该时段有持证人员在岗的机构均有画像；启用本系统前的在岗人数不详。' },
}

/** With too few peers there are no percentiles, and so no radar chart to draw. */
export const isCompared = (card: { percentiles: (number | null)[] }) => card.percentiles.some(one => one !== null)

export const usualDays = () => ({ from: today(-89), to: today(), period: 'days' })
