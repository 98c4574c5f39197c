import { computed } from 'vue'
import { useRouter, type RouteMeta } from 'vue-router'
import type { Schemas } from '@/api/served'
import { catalogue, groups, type Group } from './catalogue'
import { useMenuChoices } from './menuChoices'
import { menuOf } from './menus'
import { useSession } from './session'

export interface FunctionPage { path: string, title: string, permission?: string, may: boolean }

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

interface Reader {
  role?: Schemas['Role'] | null
  may: (permission: string | undefined) => boolean
  off: readonly string[]
  smallOffice?: boolean
  noLoggers?: boolean
}

// Functions that mostly show data sent by loggers.
const loggerTitles = ['今日总览', '驾驶舱']

export function functionsOf(routes: readonly { path: string, meta?: RouteMeta }[], reader: Reader): OfficeFunction[] {
  const metas = new Map(routes.map(route => [route.path, route.meta]))
  const menu = [...menuOf(reader.role), ...reader.smallOffice ? ['管理员兼任'] : []].filter(title => !(reader.noLoggers && loggerTitles.includes(title)))
  return groups.flatMap(group => catalogue[group].flatMap(({ title, paths, also, part }) => {
    const pages = paths.flatMap(path => {
      const meta = metas.get(path)
      return meta ? [{ path, title: meta.title ?? title, permission: meta.permission, may: reader.may(meta.permission) }] : []
    })
    const first = pages.find(page => page.may) ?? pages[0]
    if (!first) return []
    const off = part !== undefined && reader.off.includes(part)
    const inMenu = first.may && !off && menu.includes(title)
    return [{ ...first, key: paths[0]!, group, part, also: [title, ...also], pages, off, inMenu }]
  }))
}

/** Every function, for the post in force. */
export function useFunctions() {
  const [router, session, choices] = [useRouter(), useSession(), useMenuChoices()]
  const routes = () => router.getRoutes().filter(route => route.path !== '/assistant-calls' || choices.assistantLog)
  return computed(() => functionsOf(routes(), {
    role: session.post?.role, may: session.may, off: choices.off, smallOffice: choices.smallOffice, noLoggers: choices.noLoggers,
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
    const names = [{ title: one.title, path: one.path }, ...pages, ...one.also.map(title => ({ title, path: one.path }))]
    const best = names.map(name => ({ one, path: name.path, as: name.title, rank: rankName(name.title.toLowerCase()) })).sort((a, b) => a.rank - b.rank)[0]!
    return best.rank < 3 ? [best] : []
  }).sort((a, b) => Number(b.one.may) - Number(a.one.may) || a.rank - b.rank)
}

/** The function that a page belongs to. An entity's detail page belongs to its list: the longest path that is a prefix of the page's path. */
export const functionAt = (all: readonly OfficeFunction[], path: string) => all
  .flatMap(one => one.pages.filter(page => path === page.path || (page.path !== '/' && path.startsWith(`${page.path}/`))).map(page => ({ one, page })))
  .sort((a, b) => b.page.path.length - a.page.path.length)[0]?.one
