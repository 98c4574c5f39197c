<script setup lang="ts">
import { computed, ref } from 'vue'
import type { Schemas } from '@/api/served'
import CellLink from '../counting/CellLink.vue'
import { valueText } from './figures'

/** The sources of cases, by level. Each share is drawn above the reference share if the area has a reference. */
const props = defineProps<{ levels: readonly Schemas['SourceLevel'][], reference: string }>()
const levelIndex = ref(0)
const level = computed(() => props.levels[levelIndex.value]!)
</script>

<template>
  <section class="card">
    <header>
      <h2>案件来源</h2>
      <el-radio-group v-model="levelIndex" size="small" aria-label="办案层级">
        <el-radio-button v-for="(one, at) in levels" :key="one.name" :value="at">{{ one.name }} {{ valueText(one.cases.value, '件') }}</el-radio-button>
      </el-radio-group>
    </header>
    <table aria-label="案件来源">
      <thead><tr><td colspan="2" /><th scope="col">立案（件）</th><th scope="col">占比</th><th v-if="reference" scope="col">参照</th></tr></thead>
      <tbody>
        <tr v-for="share in level.shares" :key="share.name">
          <th scope="row">{{ share.name }}</th>
          <td class="plot" aria-hidden="true">
            <i :style="{ width: `${share.percent ?? 0}%` }" /><i v-if="reference" class="theirs" :style="{ width: `${share.reference ?? 0}%` }" />
          </td>
          <td><CellLink :cell="share.cases" /></td>
          <td>{{ valueText(share.percent, '%') }}</td>
          <td v-if="reference">{{ valueText(share.reference, '%') }}</td>
        </tr>
      </tbody>
    </table>
    <p class="hint"><template v-if="reference">浅色细条为参照：{{ reference }}。</template>层级按第一承办人所在的机构。</p>
  </section>
</template>

<style scoped>
header { display: flex; flex-wrap: wrap; align-items: baseline; justify-content: space-between; }
table { width: 100%; margin-bottom: var(--gap-2); border-collapse: collapse; font-size: 13px; }
th, td { width: 1%; padding: 3px 0 3px var(--gap-3); font-weight: 400; font-variant-numeric: tabular-nums; text-align: right; white-space: nowrap; }
thead th { color: var(--ink-2); font-size: 12px; } tbody th { padding-left: 0; text-align: left; } .plot { width: auto; }
i { display: block; height: 9px; background: var(--series-1); } i.theirs { height: 5px; margin-top: 2px; background: #bcd4ce; }
</style>
