import { thisYear, today } from '@/ui/format'

/** A line of a scoring rule as it is edited. A line without a measure has its score entered by hand. */
export interface PlanItem { title: string, points: number | null, measure?: string | null, most?: number | null }

export interface Plan { title: string, fromDay?: string, toDay?: string, items: PlanItem[], personIds: string[] }

/** The default plan and scoring rule, which every bureau adapts. */
export const newPlan = (): Plan => ({
  title: `${thisYear()}年执法大练兵`,
  fromDay: today(),
  toDay: `${thisYear()}-12-31`,
  items: [
    { title: '现场检查', measure: 'inspections.count', points: 0.5, most: 60 },
    { title: '发现问题', measure: 'inspections.found', points: 2, most: null },
    { title: '办理案件', measure: 'decisions.count', points: 5, most: null },
    { title: '被纠错案件', measure: 'remedies.corrected', points: -10, most: null },
    { title: '知识竞赛', measure: null, points: 0.3, most: 100 },
  ],
  personIds: [],
})
