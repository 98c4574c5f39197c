import { defineComponent, h, provide, shallowReactive, watch, type Component, type PropType } from 'vue'
import { routeLocationKey, type RouteLocationNormalizedLoaded } from 'vue-router'
import { gatherUploads } from '@/ui/uploads'
import { useTabs } from './tabs'

/** Wraps one open page. The wrapper has the tab's name, by which KeepAlive drops it when the tab closes, and gives the page its own route: `useRoute()` in a
 * background page does not change, so the page's watchers do not fire. */
function makeShell(name: string): Component {
  return defineComponent({
    name,
    props: { route: { type: Object as PropType<RouteLocationNormalizedLoaded>, required: true } },
    setup(props, { slots }) {
      const ownRoute = shallowReactive({ ...props.route })
      watch(() => props.route, now => Object.assign(ownRoute, now))
      provide(routeLocationKey, ownRoute)
      useTabs().tellOf(name, gatherUploads())
      return () => h('div', { class: 'page-shell' }, slots.default?.())
    },
  })
}

const shells = new Map<string, Component>()

export function shellFor(path: string): Component {
  let shell = shells.get(path)
  if (!shell) {
    shell = makeShell(path)
    shells.set(path, shell)
  }
  return shell
}
