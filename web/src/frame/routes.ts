import type { RouteRecordRaw } from 'vue-router'
import { declaredWith } from './catalogue'

declare module 'vue-router' {
  interface RouteMeta {
    /** Name of the page, on its tab and in its heading. The first page of a function has none here: `catalogue.ts` names it. */
    title?: string
    /** On the public site: in its head, or behind 更多. */
    site?: 'head' | 'more'
    /** Place on the public site, small first. */
    order?: number
    /** Permission of the post without which the page is neither listed nor opened. */
    permission?: string
    /** Without the frame, and without being sent to sign in (sign-in itself, the command screen). */
    bare?: boolean
  }
}

/** What a feature's `routes.ts` exports by default. */
export type FeatureRoutes = RouteRecordRaw[]

/** Gives the first page of each function the name of its menu entry. */
export const named = (routes: FeatureRoutes): FeatureRoutes => routes.map(route => {
  const one = declaredWith(route.path)
  return one?.paths[0] === route.path ? { ...route, meta: { ...route.meta, title: one.title } } : route
})
