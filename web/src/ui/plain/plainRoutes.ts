import type { RouteMeta } from 'vue-router'
import type { ShownPath } from '@/api/shown'
import type { FeatureRoutes } from '@/frame/routes'
import type { FileAct } from '../next'

/** What the pages of a thing say beyond the fields that its server shows. */
export interface PlainPages {
  /** The button that begins one, whose form is sent to the path of the list. `next` says what sending will do. */
  begins?: { word: string, duty: string, next?: string }
  /** What the list is for and the first step, shown while it is empty. */
  empty?: { title: string, detail?: string }
  /** Stands below the facts of one thing. */
  hint?: string
  /** How the buttons look, by act. */
  looks?: Record<string, Partial<FileAct>>
}

/** The list of a thing and the page of one, made from the fields that bear `[Shows]`: `/api/passes` is shown at `/passes` and `/passes/:id`. */
export function plainRoutes(path: ShownPath, meta: RouteMeta, { begins, empty, hint, looks }: PlainPages = {}): FeatureRoutes {
  const at = path.slice('/api'.length)
  const { title, duty } = meta
  return [
    { path: at, component: () => import('./PlainList.vue'), props: { path, at, title, begins, empty }, meta },
    { path: `${at}/:id`, component: () => import('./PlainFile.vue'), props: { path, kind: title, hint, looks }, meta: { title, duty } },
  ]
}
