import { createRouter, createWebHistory, type RouteRecordRaw } from 'vue-router'
import type { IconName } from './ui/icons'

/** A tab in the bottom bar. `of` restricts it to inspecting officers, to grid workers, or to everybody else. */
export interface Tab { word: string, icon: IconName, order: number, of?: 'officer' | 'reporter' | 'leader' }

export type FieldRoutes = (RouteRecordRaw & { tab?: Tab })[]

const routes = Object.values(import.meta.glob<FieldRoutes>('./*/routes.ts', { eager: true, import: 'default' })).flat()

export const tabs = routes.flatMap(({ path, tab }) => tab ? [{ path, ...tab }] : []).sort((one, other) => one.order - other.order)

export const router = createRouter({
  history: createWebHistory('/field/'),
  routes: [...routes, { path: '/:rest(.*)*', redirect: '/' }],
  scrollBehavior: (_to, _from, saved) => saved ?? { top: 0 },
})
