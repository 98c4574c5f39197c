import { computed } from 'vue'
import { useRouter, type RouteMeta } from 'vue-router'
import type { Schemas } from '@/api/served'
import { catalogue, groups, type Group } from './catalogue'
import { useMenuChoices } from './menuChoices'
import { menuOf, type MenuReader } from './menus'
import { useSession } from './session'

/** One address of a function. */
export interface FunctionPage {
  path: string
  title: string
  permission?: string
  may: boolean
  /** The address at which its page opens for this post. */
  main: string
  /** The name of its page. */
  pageTitle: string
}

/** A function as seen by one post. The menu, 全部功能 and the search all read these entries. */
export interface OfficeFunction {
  /** The key under which a favourite is stored. */
  key: string
  /** The title of the page that the function opens. */
  title: string
  group: Group
  /** The first of its pages that the post may open, else its first. */
  path: string
  permission?: string
  part?: Schemas['Part']
  /** Its usual names. */
  also: string[]
  pages: FunctionPage[]
  may: boolean
  /** The bureau has switched its part off. */
  off: boolean
  inMenu: boolean
}

interface Reader extends MenuReader {
  may: (permission: string | undefined) => boolean
  off: readonly string[]
}

export function functionsOf(routes: readonly { path: string, meta?: RouteMeta }[], reader: Reader): OfficeFunction[] {
  const metas = new Map(routes.map(route => [route.path, route.meta]))
  const menu = menuOf(reader).flatMap(entry => entry.paths)
  return groups.flatMap(group => catalogue[group].flatMap(({ title, pages: declaredPages, paths, also, part }) => {
    const pages = declaredPages.flatMap(({ name, paths: ofPage }) => {
      const addresses = ofPage.flatMap(path => {
        const meta = metas.get(path)
        return meta ? [{ path, title: meta.title ?? title, permission: meta.permission, may: reader.may(meta.permission) }] : []
      })
      const main = addresses.find(address => address.may) ?? addresses[0]
      return addresses.map(address => ({ ...address, main: main!.path, pageTitle: name ?? main!.title }))
    })
    const first = pages.find(page => page.may) ?? pages[0]
    if (!first) return []
    const off = part !== undefined && reader.off.includes(part)
    const inMenu = !off && pages.some(page => page.may && menu.includes(page.path))
    const { path, permission, may, pageTitle } = first
    return [{ key: paths[0]!, title: pageTitle, path, permission, may, group, part, also: [title, ...also], pages, off, inMenu }]
  }))
}

/** Every function, for the post in force. */
export function useFunctions() {
  const [router, session, choices] = [useRouter(), useSession(), useMenuChoices()]
  const routes = () => router.getRoutes().filter(route => route.path !== '/assistant-calls' || choices.assistantLog)
  return computed(() => functionsOf(routes(), {
    ...session.post, smallOffice: choices.smallOffice, noLoggers: choices.noLoggers, may: session.may, off: choices.off,
  }))
}

/** A function that matches the typed text. `path` is the page whose title matches, and `as` is the name that matched. */
export interface FoundFunction { one: OfficeFunction, path: string, as: string }

/** Searches the functions, best match first: a whole name before part of a name. Switched-off functions are left out; locked ones are included. */
export function findFunctions(all: readonly OfficeFunction[], typed: string): FoundFunction[] {
  const text = typed.trim().toLowerCase()
  if (text === '') return []
  const rankName = (name: string) => (name === text ? 0 : name.includes(text) ? 1 : name.length > 1 && text.includes(name) ? 2 : 3)
  return all.filter(one => !one.off).flatMap(one => {
    const pages = one.pages.filter(page => page.may || !one.may)
    const pageNames = pages.map(page => ({ title: page.pageTitle, path: page.main }))
    const names = [{ title: one.title, path: one.path }, ...pages, ...pageNames, ...one.also.map(title => ({ title, path: one.path }))]
    const best = names.map(name => ({ one, path: name.path, as: name.title, rank: rankName(name.title.toLowerCase()) })).sort((a, b) => a.rank - b.rank)[0]!
    return best.rank < 3 ? [best] : []
  }).sort((a, b) => Number(b.one.may) - Number(a.one.may) || a.rank - b.rank)
}

/** The declared address that a path belongs to. An entity's detail page belongs to its list: the longest address that is a prefix of the path. */
export const placeAt = (all: readonly OfficeFunction[], path: string) => all
  .flatMap(one => one.pages.filter(page => path === page.path || (page.path !== '/' && path.startsWith(`${page.path}/`))).map(page => ({ one, page })))
  .sort((a, b) => b.page.path.length - a.page.path.length)[0]

export const functionAt = (all: readonly OfficeFunction[], path: string) => placeAt(all, path)?.one
