import type { FeatureRoutes } from '@/frame/routes'
import { useSession } from '@/frame/session'

/** A firm with one plant needs no list to find its file. */
function openOwnFile() {
  const { onlyPlant } = useSession()
  return onlyPlant ? `/sources/${onlyPlant}` : true
}

export default [
  { path: '/sources', component: () => import('./SourceList.vue'), beforeEnter: openOwnFile, meta: { permission: 'readSources' } },
  { path: '/sources/import', component: () => import('../imports/ImportPage.vue'),
    meta: { permission: 'keepSources' } },
  { path: '/sources/incomplete', component: () => import('./IncompleteList.vue'), meta: { title: '信息待补全', permission: 'readSources' } },
  { path: '/sources/misplaced', component: () => import('./MisplacedList.vue'), meta: { title: '区划待核对', permission: 'readSources' } },
  { path: '/entries', component: () => import('../file/EntryList.vue'), meta: { title: '证照和设施', permission: 'readSources' } },
  { path: '/sources/:id', component: () => import('../file/SourceFile.vue'), meta: { title: '企业档案', permission: 'readSources' } },
  { path: '/monitors/new', component: () => import('./ConnectLogger.vue'), meta: { title: '登记数采仪', permission: 'manageMonitors' } },
] satisfies FeatureRoutes
