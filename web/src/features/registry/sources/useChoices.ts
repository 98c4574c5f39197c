import { shallowRef } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'

export interface IndustryChoice { value: string, label: string, children?: IndustryChoice[] }

const industries = shallowRef<IndustryChoice[]>([])
const factors = shallowRef<Schemas['KnownFactor'][]>([])
const standards = shallowRef<Schemas['KnownStandard'][]>([])

/** Loads the industries as a tree for pickers, only once. */
export async function loadIndustries() {
  if (industries.value.length > 0) return
  const rows = await get('/api/industries')
  const nodes = new Map(rows.map(row => [row.code, { value: row.code, label: `${row.code} ${row.name}` } as IndustryChoice]))
  const roots: IndustryChoice[] = []
  for (const row of rows) {
    const parentNode = row.parent ? nodes.get(row.parent) : undefined
    if (parentNode) (parentNode.children ??= []).push(nodes.get(row.code)!)
    else roots.push(nodes.get(row.code)!)
  }
  industries.value = roots
}

/** Loads the factors and standards that forms offer. The standards are fetched every time, because the bureau may have added one. */
export async function loadRules() {
  const [factorList, standardList] = await Promise.all([factors.value.length > 0 ? factors.value : get('/api/factors'), get('/api/standards')])
  factors.value = factorList
  standards.value = standardList
}

export const useChoices = () => ({ industries, factors, standards })
