<script setup lang="ts">
import { computed, defineAsyncComponent, defineComponent, h, provide, reactive, type AsyncComponentLoader, type Component } from 'vue'
import { routeLocationKey, useRouter, type RouteLocationNormalizedLoaded } from 'vue-router'
import { summaryKey } from '@/ui/list/summary'
import { useMenu } from './menu'

/** The other lists of a page, each with its leading rows. Those without rows share one line. */
const [{ here }, router] = [useMenu(), useRouter()]
const emptyPaths = reactive(new Set<string>())
const empties = computed(() => here.value.lists.filter(list => emptyPaths.has(list.path)))

/** The list's own component is drawn, under its own route, so that its cells read as they do in the full list. */
const Summary = defineComponent((props: { path: string }) => {
  const route = router.resolve(props.path)
  // The router replaces the loader by the component once the list has been opened in full.
  const declared = route.matched[0]!.components!.default!
  const list = typeof declared === 'function' ? defineAsyncComponent(declared as AsyncComponentLoader) : declared as Component
  const given = route.matched[0]!.props.default
  provide(routeLocationKey, route as RouteLocationNormalizedLoaded)
  provide(summaryKey, total => { emptyPaths[total === 0 ? 'add' : 'delete'](props.path) })
  return () => h(list, typeof given === 'function' ? given(route as RouteLocationNormalizedLoaded) : given instanceof Object ? given : {})
}, { props: { path: { type: String, required: true } } })
</script>

<template>
  <div v-if="here.lists.length" class="further-lists no-print">
    <Summary v-for="list in here.lists" :key="list.path" :path="list.path" />
    <p v-if="empties.length" class="empties">
      <span v-for="list in empties" :key="list.path"><RouterLink :to="list.path">{{ list.title }}</RouterLink>：暂无记录</span>
    </p>
  </div>
</template>

<style scoped>
.further-lists { display: flex; flex: none; flex-direction: column; gap: var(--gap-3); margin-top: var(--gap-3); }
.empties {
  display: flex; flex-wrap: wrap; gap: 0 var(--gap-4); margin: 0; padding: var(--gap-2) var(--gap-4);
  border: 1px solid var(--line); border-radius: var(--radius); background: var(--surface); color: var(--ink-2);
}
.empties a { text-decoration: underline; }
</style>
