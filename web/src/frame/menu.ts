import { computed } from 'vue'
import { useRoute } from 'vue-router'
import { placeAt, useFunctions, type FunctionPage, type OfficeFunction } from './functions'
import { useMenuChoices } from './menuChoices'
import { menuOf, type MenuEntry } from './menus'
import { useSession } from './session'

export interface OpenEntry extends MenuEntry { pages: FunctionPage[] }

/** The entries with the addresses that the post may open. An entry without any is left out. */
export function openEntries(entries: readonly MenuEntry[], all: readonly OfficeFunction[]): OpenEntry[] {
  const usable = all.filter(one => !one.off).flatMap(one => one.pages).filter(page => page.may)
  return entries.map(entry => ({ ...entry, pages: entry.paths.flatMap(path => usable.filter(page => page.path === path)) })).filter(entry => entry.pages.length)
}

/** Where a path lies: its entry of the menu, the pages that are linked at its top, and the lists that are shown below it. */
export function surroundingsOf(path: string, menu: readonly OpenEntry[], all: readonly OfficeFunction[]) {
  const place = placeAt(all, path)
  if (!place) return { sisters: [], lists: [] }
  const { one, page } = place
  const entryWith = (paths: string[]) => menu.find(entry => entry.pages.some(each => paths.includes(each.path)))
  const entry = entryWith([page.path]) ?? entryWith([page.main]) ?? entryWith(one.pages.map(each => each.path))
  if (page.path !== path) return { entry, sisters: [], lists: [] }
  const permitted = one.pages.filter(each => each.may)
  const sisters = [...new Set([...entry?.pages ?? [], ...permitted.filter(each => each.path === each.main)])]
    .map(each => ({ path: each.path, title: each.path === each.main ? each.pageTitle : each.title }))
  return {
    entry, sisters, lists: permitted.filter(each => each.main === path && each !== page),
    /** The page that this list is a part of, unless the menu leads to the list itself. */
    whole: page.path === page.main || entry?.pages.includes(page) ? undefined : { path: page.main, title: page.pageTitle },
  }
}

/** The menu of the post in force, and the surroundings of the page. */
export function useMenu() {
  const [all, session, choices, route] = [useFunctions(), useSession(), useMenuChoices(), useRoute()]
  const menu = computed(() => openEntries(menuOf({ ...session.post, smallOffice: choices.smallOffice, noLoggers: choices.noLoggers }), all.value))
  const here = computed(() => {
    if (route.path !== `/sources/${session.onlyPlant}`) return surroundingsOf(route.path, menu.value, all.value)
    // A firm's own file takes the place of the list of sources.
    const list = surroundingsOf('/sources', menu.value, all.value)
    return { ...list, sisters: list.sisters.map(page => (page.path === '/sources' ? { ...page, path: route.path } : page)) }
  })
  return { menu, here }
}
