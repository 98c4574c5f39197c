<script setup lang="ts">
import { call, getAll } from '@/api/client'
import type { RowOf } from '@/api/served'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import { perform, confirmAction } from '@/ui/feedback'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dayText } from '@/ui/format'
import IssueUniform from './IssueUniform.vue'

const props = defineProps<{ person: string }>()
const session = useSession()
const load = useLoad(async () => (await getAll('/api/uniforms', { person: props.person })).filter(row => row.state !== 'replaced'))
useLive('people', () => void load.reload())

async function remove(issue: RowOf<'/api/uniforms'>) {
  if (!await confirmAction(`删除 ${issue.issuedOn} 配发${issue.name}的记录？仅用于登记有误的记录。`, '删除')) return
  await perform(() => call('DELETE', `/api/uniforms/${issue.id}`), '已删除')
  await load.reload()
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <div class="head">
        <RouterLink v-if="data[0]" :to="`/uniforms?person=${person}`">{{ words.ClimateZone[data[0].zone].word }}，历次配发</RouterLink>
        <span v-else class="hint">暂无配发记录。</span>
        <IssueUniform :person="person" :last="data[0]" @done="load.reload" />
      </div>
      <ul>
        <li v-for="issue in data" :key="issue.id">
          <span>{{ issue.name }} {{ issue.pieces }}{{ issue.unit }}</span><StateTag v-bind="words.UniformState[issue.state]" />
          <span class="hint">{{ dayText(issue.dueOn) }} 换发</span>
          <button v-if="session.may('keepStaffFiles')" type="button" class="as-link no-print" @click="remove(issue)">删除</button>
        </li>
      </ul>
    </template>
  </LoadState>
</template>

<style scoped>
.head { display: flex; align-items: center; justify-content: space-between; gap: var(--gap-2); }
ul { display: grid; grid-template-columns: repeat(auto-fill, minmax(210px, 1fr)); gap: var(--gap-2); margin: var(--gap-2) 0 0; padding: 0; list-style: none; }
li { display: grid; grid-template-columns: 1fr auto; gap: 2px var(--gap-2); align-items: start; padding: var(--gap-2); border: 1px solid var(--line); }
li .as-link { justify-self: end; font-size: 13px; }
</style>
