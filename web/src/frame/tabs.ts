import { defineStore } from 'pinia'
import { ref, type Ref } from 'vue'
import type { RouteLocationNormalizedLoaded } from 'vue-router'
import type { Pending } from '@/ui/uploads'
import { declaredWith } from './catalogue'

export interface Tab {
  /** The page's path without query: one object, one tab. */
  path: string
  /** The tab's last URL, including the query. */
  full: string
  title: string
  /** A page that the menu or 全部功能 leads to is kept like the others, but has no tab in the strip. */
  unlisted: boolean
}

const MAX_TABS = 12
const MAX_UNLISTED = 6

/** The opened pages. Their contents are kept alive until the tab is closed. */
export const useTabs = defineStore('tabs', () => {
  const tabs = ref<Tab[]>([])

  // The running uploads of each open page; closing the page would lose the files.
  const uploads = new Map<string, Readonly<Ref<Pending>>>()
  const tellOf = (path: string, pending: Readonly<Ref<Pending>>) => { uploads.set(path, pending) }
  const pendingIn = (paths: readonly string[]): Pending => ({ going: paths.reduce((all, path) => all + (uploads.get(path)?.value.going ?? 0), 0), failed: 0 })

  function visit(route: RouteLocationNormalizedLoaded) {
    const existingTab = tabs.value.find(tab => tab.path === route.path)
    if (existingTab) {
      existingTab.full = route.fullPath
      // The one that was used longest ago is dropped first.
      if (existingTab.unlisted) tabs.value = [...tabs.value.filter(tab => tab !== existingTab), existingTab]
      return
    }
    const unlisted = declaredWith(route.path) !== undefined
    tabs.value.push({ path: route.path, full: route.fullPath, title: route.meta.title ?? '', unlisted })
    const alike = tabs.value.filter(tab => tab.unlisted === unlisted)
    if (alike.length > (unlisted ? MAX_UNLISTED : MAX_TABS)) close((alike.find(tab => pendingIn([tab.path]).going === 0) ?? alike[0]!).path)
  }

  function name(path: string, title: string) {
    const tab = tabs.value.find(one => one.path === path)
    if (tab) tab.title = title
  }

  /** Closes a tab, and returns the URL to open if it was the active tab. */
  function close(path: string): string {
    const at = tabs.value.findIndex(tab => tab.path === path)
    if (at >= 0) tabs.value.splice(at, 1)
    return (tabs.value[at] ?? tabs.value[at - 1])?.full ?? '/'
  }

  const closeOthers = (path: string) => { tabs.value = tabs.value.filter(tab => tab.path === path) }
  const closeAll = () => { tabs.value = [] }

  return { tabs, tellOf, pendingIn, visit, name, close, closeOthers, closeAll }
})
