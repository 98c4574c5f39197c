import type { InjectionKey } from 'vue'

/** Given to a list that is shown below another with its leading rows only. The list tells it how many rows it has. */
export const summaryKey: InjectionKey<(total: number) => void> = Symbol('summary')

export const SUMMARY_ROWS = 3
