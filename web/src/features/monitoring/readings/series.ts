import type { QueryOf, Schemas } from '@/api/served'

export type Kind = Schemas['PeriodKind']
/** Query for readings: outlet or monitor, kind of period, start and end. */
export type Question = QueryOf<'/api/readings'>
export type SourceChoice = Schemas['QueryReadingsSourceChoice']
export type FactorSeries = Schemas['QueryReadingsFactorSeries']
/** The series of one outlet on a chart of several outlets. */
export type OutletSeries = Schemas['QueryReadingsOutletSeries']
export type SeriesValue = 'judged' | 'measured' | 'converted'
export type CellView = Schemas['QueryReadingsCellView']
export type MeanPoint = Schemas['ShowMeansPoint']
export type RowView = Schemas['QueryReadingsRowView']

export const kinds: { key: Kind, word: string }[] = [
  { key: 'realtime', word: '实时' }, { key: 'minute', word: '分钟' }, { key: 'hour', word: '小时' }, { key: 'day', word: '日' },
]

const flagWords: Record<string, string> = { N: '正常', F: '停运', M: '维护', S: '手工输入', D: '故障', C: '校准', T: '超量程', B: '通讯异常' }

/** The chart's note for a point's flag; undefined for a normal point. */
export const flagNote = ({ flag, flagName }: { flag: string, flagName?: string | null }) =>
  flagName ?? (flag === 'N' ? undefined : flagWords[flag] ?? `标记 ${flag}`)
