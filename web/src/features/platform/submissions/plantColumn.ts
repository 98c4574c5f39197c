import type { useSession } from '@/frame/session'
import type { Column } from '@/ui/list/columns'

/** A column naming each row's enterprise, for a user who views several enterprises together. */
export const plantColumn = <Row extends { enterpriseId: string | null }>(session: ReturnType<typeof useSession>): Column<Row> | undefined =>
  (session.together ? { key: 'enterpriseId', label: '企业', minWidth: 200, text: (row: Row) => session.plantOf(row.enterpriseId) ?? '无' } : undefined)
