<script setup lang="ts">
import { get } from '@/api/client'
import type { RowOf } from '@/api/served'
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import { useLoad } from '@/ui/useLoad'

const session = useSession()
const sources = useLoad(() => get('/api/clues/sources'))
// Strips the target's name from the start of the text, because the first column already shows it.
const matterOf = ({ content, target }: RowOf<'/api/clues'>) => (content.startsWith(target) ? content.slice(target.length).replace(/^[\s：，的]+/, '') : content)
</script>

<template>
  <ListPage name="clues" path="/api/clues" search-for="对象、编号、事项、督办单号" :initial="{ element: '', source: '' }"
    :row-path="row => `/clues/${row.id}`"
    :shows="['target', 'state', 'priority', 'content', 'filingDue', 'source', 'registeredAt', 'elementName', 'number']"
    :looks="{ target: { includes: ['county'] }, content: { text: matterOf }, source: { text: row => row.outer ?? row.source, includes: ['outer'] } }"
    :empty="{ title: '暂无线索', detail: '督办核实为超标、逾期未反馈时，系统会自动登记线索；其他来源的线索可点击“登记线索”。' }">
    <template #filters="{ filter }">
      <el-select v-model="filter.source" clearable placeholder="全部来源" aria-label="来源"
        :options="sources.data.value?.sources ?? []" :props="{ value: 'code', label: 'name' }" />
      <el-select v-model="filter.element" clearable placeholder="全部要素" aria-label="环境要素"
        :options="sources.data.value?.elements ?? []" :props="{ value: 'code', label: 'name' }" />
    </template>
    <template #actions>
      <el-button v-if="session.may('triageClues')" @click="$router.push('/clues/import')">导入上级交办</el-button>
      <el-button v-if="session.may('registerClues')" type="primary" @click="$router.push('/clues/new')">登记线索</el-button>
    </template>
  </ListPage>
</template>
