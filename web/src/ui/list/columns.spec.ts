import { expect, it } from 'vitest'
import { forOnePlant, type Column } from './columns'

type Row = Record<'enterpriseName' | 'divisionName' | 'state' | 'title' | 'number', string>
const columns: Column<Row>[] = [
  { key: 'enterpriseName', label: '企业' }, { key: 'divisionName', label: '区划' }, { key: 'state', label: '状态', kind: 'state' },
  { key: 'title', label: '事项' }, { key: 'number', label: '单号' },
]
const shownKeys = (all: Column<Row>[]) => all.filter(column => !column.hidden).map(column => column.key)

it('hides the name and county of the plant, and names the row by the next text', () => {
  const arranged = forOnePlant(columns, () => false)
  expect(shownKeys(arranged)).toEqual(['title', 'state', 'number'])
  expect(arranged).toHaveLength(columns.length)
})

it('does not lead with a cell that the page draws, because that has no link to the row', () => {
  expect(shownKeys(forOnePlant(columns, key => key === 'title'))).toEqual(['number', 'state', 'title'])
})

it('keeps a first column that is not the name of the plant', () => {
  expect(shownKeys(forOnePlant([columns[2]!, columns[0]!, columns[3]!], () => false))).toEqual(['state', 'title'])
})

it('keeps the name where no other column can name the row', () => {
  expect(shownKeys(forOnePlant(columns.slice(0, 3), () => false))).toEqual(['enterpriseName', 'state'])
})
