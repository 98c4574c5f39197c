<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
import StateTag from '@/ui/StateTag.vue'
import { optionsOf } from '@/ui/tone'
import CheckVersions from './CheckVersions.vue'
import { media, severities } from './check'
</script>

<template>
  <ListPage name="checks" path="/api/checks" row-key="code" search-for="代码、名称、含义" :by-division="false" :initial="{ medium: '' }"
    :lead="({ total }) => `平台自动执行 ${total} 项核查。点击名称查看含义和处理建议。发现异常仅为线索，须经人工核实，不是违法结论。`"
    :row-title="row => `${row.name}（${row.code}）`" :empty="{ title: '暂无符合条件的核查' }">
    <template #filters="{ filter }">
      <el-select v-model="filter.medium" clearable placeholder="全部介质" aria-label="介质" :options="optionsOf(media)" />
    </template>
    <template #drawer="{ row }">
      <div class="check-card in-column-close">
        <p class="tags">
          <StateTag v-bind="severities[row.severity]" /> <span class="hint">{{ row.groupWord }} · {{ row.medium ? media[row.medium] : '废气、废水' }}</span>
        </p>
        <h3>含义</h3>
        <p>{{ row.means }}</p>
        <h3>处理办法</h3>
        <p>{{ row.cure }}</p>
        <template v-if="row.needs"><h3>运行条件</h3><p>{{ row.needs }}</p></template>
        <h3>依据</h3>
        <p>{{ row.source }} <span class="hint">{{ row.trustWord }}</span></p>
        <h3>版本</h3>
        <CheckVersions :versions="row.versions" />
      </div>
    </template>
  </ListPage>
</template>

<style scoped>
.check-card p { overflow-wrap: anywhere; }
.check-card h3 { margin: var(--gap-2) 0 0; color: var(--ink-2); }
</style>
