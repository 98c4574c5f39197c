import type { RouteMeta } from 'vue-router'
import type { RowOf } from '@/api/served'
import type { ShownPath } from '@/api/shown'
import type { FeatureRoutes } from '@/frame/routes'
import type { Empty } from '../list/columns'
import type { PageAction } from '../nextActions'
import type { ShownRow } from './shownFields'

/** What the pages of an entity say beyond the fields that the server shows. */
export interface PlainPages<Row = ShownRow> {
  /** Gives an entity's name, where its first field is not the name. */
  name?: (thing: Row) => string
  /** The button that creates an entity; its form is sent to the path of the list. `next` says what sending will do. */
  begins?: { word: string, permission: string, next?: string }
  /** What the list is for and the first step, shown while it is empty. */
  empty?: Empty
  /** The tab that the list opens on, as in `ListPage`. */
  opensAt?: string
  /** Shown below the fields on the detail page. */
  hint?: string
  /** How the buttons look, by act. */
  looks?: Record<string, Partial<PageAction>>
}

/** The list and the detail page of an entity, made from the columns that the server declares: `/api/passes` is shown at `/passes` and `/passes/:id`. */
export function generatedRoutes<P extends ShownPath>(path: P, meta: RouteMeta, pages: PlainPages<RowOf<P>> = {}): FeatureRoutes {
  const { name, begins, empty, opensAt, hint, looks } = pages
  const at = path.slice('/api'.length)
  const { title, permission } = meta
  return [
    { path: at, component: () => import('./GeneratedList.vue'), props: { path, at, begins, empty, opensAt }, meta },
    { path: `${at}/:id`, component: () => import('./GeneratedDetail.vue'), props: { path, kind: title, name, hint, looks }, meta: { title, permission } },
  ]
}
