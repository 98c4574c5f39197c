import type { RouteRecordRaw } from 'vue-router'

declare module 'vue-router' {
  interface RouteMeta {
    /** Name of the page, on its tab. Where it stands in the menu is said in `catalogue.ts`. */
    title: string
    /** On the public site: in its head, or behind 更多. */
    site?: 'head' | 'more'
    /** Place on the public site, small first. */
    order?: number
    /** Duty of the post without which the page is neither listed nor opened. */
    duty?: string
    /** Without the frame, and without being sent to sign in (sign-in itself, the command screen). */
    bare?: boolean
  }
}

/** What a feature's `routes.ts` exports by default. */
export type FeatureRoutes = RouteRecordRaw[]
