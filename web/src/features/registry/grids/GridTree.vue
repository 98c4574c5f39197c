<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { get, getAll } from '@/api/client'
import type { RowOf, Schemas } from '@/api/served'
import { useDivisions } from '@/frame/divisions'
import PageTitle from '@/frame/PageTitle.vue'
import { useSession } from '@/frame/session'
import RequestForm from '@/ui/RequestForm.vue'
import LoadState from '@/ui/LoadState.vue'
import type { MapArea } from '@/ui/map/points'
import RegionMap from '@/ui/RegionMap.vue'
import { perform } from '@/ui/feedback'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import GridBorder from './GridBorder.vue'
import GridForm from './GridForm.vue'

type Node = Schemas['GridTreeNode']

/** 三级网格: the tree of grids, and a map of the chosen grid with its sub-grids and the keeper of each. */
const [session, divisions] = [useSession(), useDivisions()]
const load = useLoad(() => get('/api/grids/tree'))
useLive('grids', () => void load.reload())
const levels = ['', '市级', '县级', '乡镇级']
const allGrids = computed(() => load.data.value ?? [])
const childrenOf = (id: string | null) => allGrids.value.filter(one => one.parentId === id)
const subtreeOf = (node: Node): Node[] => [node, ...childrenOf(node.id).flatMap(subtreeOf)]
const pickedId = ref('')
const chosenGrid = computed(() => allGrids.value.find(one => one.id === pickedId.value) ?? childrenOf(null)[0])
const containsChosen = (node: Node) => subtreeOf(node).some(one => one.id === chosenGrid.value?.id)
const lines = computed(() => {
  const linesFrom = (node: Node, depth: number): { node: Node, depth: number }[] =>
    [{ node, depth }, ...depth === 0 || containsChosen(node) ? childrenOf(node.id).flatMap(one => linesFrom(one, depth + 1)) : []]
  return childrenOf(null).flatMap(node => linesFrom(node, 0))
})
const countStaff = (node: Node) => new Set(subtreeOf(node).flatMap(one => [one.keeper, ...one.workers].map(name => `${one.id}${name}`))).size
const areas = computed((): MapArea[] => {
  const node = chosenGrid.value
  if (!node) return []
  const parts = childrenOf(node.id).filter(one => one.rings.length)
  const shownGrids = parts.length ? parts : childrenOf(node.parentId).filter(one => one.rings.length)
  return shownGrids.map(one => ({
    id: one.id, name: plainText(`${one.name}\n${one.keeper}${one.workers.length ? ` 等 ${one.workers.length + 1} 人` : ''}`),
    rings: one.rings as unknown as MapArea['rings'], tone: parts.length || one.id === node.id ? 'accent' : undefined,
  }))
})

const row = shallowRef<RowOf<'/api/grids'>>()
const [editing, bordering, removing] = [ref(false), ref(false), ref(false)]
const dialogs = { editing, bordering, removing }
async function openDialog(dialog: keyof typeof dialogs, node?: Node) {
  row.value = node && (await perform(() => getAll('/api/grids', { q: node.name, division: node.division })))?.find(one => one.id === node.id)
  if (row.value || !node) dialogs[dialog].value = true
}
</script>

<template>
  <div class="grids">
    <header class="in-row">
      <PageTitle />
      <span class="hint grow">{{ [1, 2, 3].map(level => `${levels[level]} ${allGrids.filter(one => one.level === level).length} 个`).join('，') }}</span>
      <el-button v-if="session.may('editSources')" type="primary" @click="openDialog('editing')">划定网格</el-button>
    </header>
    <LoadState :load="load">
      <p v-if="!chosenGrid" class="card hint">暂无网格。由监管科室或监控中心岗位先划定市级、县级网格，再划定乡镇网格；未绘制边界的网格使用行政区划边界。</p>
      <div v-else class="both">
        <nav class="card" aria-label="网格">
          <button v-for="{ node, depth } in lines" :key="node.id" class="plain-button" type="button" :aria-current="node.id === chosenGrid.id"
            :style="{ paddingLeft: `${12 + depth * 20}px` }" @click="pickedId = node.id">
            <span>{{ plainText(node.name) }}<small v-if="childrenOf(node.id).length">（{{ childrenOf(node.id).length }}）</small></span>
            <small>{{ plainText(node.keeper) }}</small>
          </button>
        </nav>
        <section class="card">
          <header class="in-row">
            <h2>{{ plainText(chosenGrid.name) }}</h2><span class="hint grow">{{ levels[chosenGrid.level] }}，{{ chosenGrid.divisionName }}</span>
            <template v-if="session.may('editSources')">
              <el-button size="small" @click="openDialog('editing', chosenGrid)">修改</el-button>
              <el-button size="small" @click="openDialog('bordering', chosenGrid)">划定边界</el-button>
              <el-button size="small" @click="openDialog('removing', chosenGrid)">删除</el-button>
            </template>
          </header>
          <dl>
            <div><dt>网格长</dt><dd>{{ plainText(chosenGrid.keeper) }}</dd></div>
            <div><dt>网格员</dt><dd>{{ plainText(chosenGrid.workers.join('、')) || '未登记' }}</dd></div>
            <div v-if="childrenOf(chosenGrid.id).length"><dt>连同下级</dt><dd>{{ countStaff(chosenGrid) }} 人</dd></div>
            <div><dt>范围</dt><dd>{{ chosenGrid.drawn ? '已划定边界' : chosenGrid.rings.length ? '同行政区划' : '暂无边界' }}</dd></div>
            <div v-if="chosenGrid.sources !== null"><dt>范围内的污染源</dt><dd>{{ chosenGrid.sources }} 家</dd></div>
          </dl>
          <RegionMap :key="chosenGrid.id" class="map" :region="divisions.area || chosenGrid.division.slice(0, 6)" :areas="areas" fit-drawn label="网格的范围和人员" />
        </section>
      </div>
    </LoadState>
    <GridForm v-model:open="editing" :grid="row" @done="load.reload()" />
    <GridBorder v-if="row" :key="row.id" v-model:open="bordering" :grid="row" />
    <RequestForm v-model:open="removing" :path="`/api/grids/${row?.id ?? ''}/remove`" title="删除划错的网格" verb="删除" :extra-body="{ version: row?.version }"
      @done="load.reload()" />
  </div>
</template>

<style scoped>
.grids { display: grid; gap: var(--gap-3); }
.both { display: grid; grid-template-columns: 300px minmax(0, 1fr); gap: var(--gap-3); align-items: start; }
nav { max-height: calc(100vh - 180px); padding: var(--gap-2) 0; overflow-y: auto; }
nav button { display: flex; justify-content: space-between; width: 100%; padding: 7px 12px; }
nav button[aria-current='true'] { background: var(--page); color: var(--accent); font-weight: 600; }
small, dt { color: var(--ink-2); font-size: 12px; font-weight: 400; }
dl { display: flex; flex-wrap: wrap; gap: var(--gap-2) var(--gap-6); margin: var(--gap-3) 0; }
.map { height: calc(100vh - 320px); min-height: 320px; border: 1px solid var(--line); border-radius: var(--radius); overflow: hidden; }
@media (max-width: 1100px) { .both { grid-template-columns: minmax(0, 1fr); } }
</style>
