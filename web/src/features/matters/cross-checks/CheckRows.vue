<script setup lang="ts">
import { ref, watch } from 'vue'
import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import { plainText } from '@/ui/format'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'

export interface RowsWanted { part: Schemas['TrialPart'], reason?: string, party?: string, title?: string }

/** The rows behind a count: those of a plan that is being tried or, without one, those that a stored check cannot judge. */
const props = defineProps<{ wanted: RowsWanted, code?: string, own?: Schemas['CheckPlan'] }>()
const emit = defineEmits<{ close: [] }>()
const [reason, page] = [ref(props.wanted.reason ?? ''), ref(1)]
const load = useLoad(() => {
  const [{ code, own, wanted: { part, party } }, asked] = [props, { reason: reason.value, page: page.value }]
  return own ? call('POST', '/api/cross-checks/try/rows', { check: { code, own, paused: false }, part, party, ...asked })
    : get(`/api/cross-checks/${code!}/unjudged`, asked)
})
watch(reason, () => { page.value = 1 })
watch([reason, page], () => void load.reload())
</script>

<template>
  <el-drawer :model-value="true" :title="plainText(wanted.title ?? `${words.TrialPart[wanted.part].word}的行`)" size="min(1100px, 96vw)" append-to-body
    @close="emit('close')">
    <LoadState v-slot="{ data }" :load="load">
      <el-radio-group v-if="data.reasons.length" v-model="reason" class="reasons" aria-label="原因">
        <el-radio value="">全部原因</el-radio>
        <el-radio v-for="one in data.reasons" :key="one.text" :value="one.text">{{ plainText(one.text) }}（{{ one.parties }} 家，{{ one.rows }} 行）</el-radio>
      </el-radio-group>
      <p v-if="!data.total" class="hint">本辖区内无符合条件的记录。</p>
      <div v-for="sheet in data.sheets" :key="sheet.name" class="sheet" tabindex="0" role="group" :aria-label="sheet.name">
        <table class="ruled">
          <caption>{{ plainText(sheet.name) }} <span class="hint">{{ plainText([...new Set(sheet.lines.map(line => line.file))].join('、')) }}</span></caption>
          <thead>
            <tr><th>原表行</th><th v-for="(heading, at) in sheet.headings" :key="at" :class="{ number: sheet.numeric[at] }">{{ plainText(heading) }}</th></tr>
          </thead>
          <tbody>
            <tr v-for="(line, row) in sheet.lines" :key="row">
              <td :title="plainText(line.file)">{{ plainText(line.place) }}</td>
              <td v-for="(cell, at) in line.cells" :key="at" :class="{ number: sheet.numeric[at], hint: !cell }">{{ plainText(cell) || '未填' }}</td>
            </tr>
          </tbody>
        </table>
      </div>
      <el-pagination v-model:current-page="page" :total="data.total" :page-size="data.size" layout="total, prev, pager, next" />
    </LoadState>
  </el-drawer>
</template>

<style scoped>
.reasons { flex-direction: column; align-items: flex-start; margin-bottom: var(--gap-3); }
.reasons .el-radio { height: auto; padding: 2px 0; white-space: normal; }
.sheet { margin-bottom: var(--gap-3); overflow-x: auto; }
table { white-space: nowrap; }
caption { padding: 5px var(--gap-2); background: var(--accent-soft); color: var(--accent); }
caption .hint { font-weight: 400; white-space: normal; }
th { background: var(--page); }
</style>
