<script setup lang="ts">
import { computed } from 'vue'
import { get, getAll } from '@/api/client'
import type { RowOf } from '@/api/served'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dayText, factText, plainText } from '@/ui/format'
import EnterQualification from './EnterQualification.vue'
import KeeperButton from './KeeperButton.vue'

const props = defineProps<{ person: string }>()
const session = useSession()
const load = useLoad(() => getAll('/api/qualifications', { person: props.person }))
const ownFile = useLoad(() => get('/api/staff-files/mine'))
/** Nobody may enter or withdraw their own qualifications. */
const mayEdit = computed(() => session.may('keepStaffFiles') && ownFile.data.value && ownFile.data.value.personId !== props.person)
useLive('people', () => void load.reload())

function trainingStatus(rows: readonly RowOf<'/api/qualifications'>[]) {
  const last = rows.filter(row => row.kind === 'postTraining' && !['renewed', 'withdrawn'].includes(row.state)).pop()
  return !last ? { tag: { word: '未登记' }, says: '请补登。首次领证满5年，或本单位过半人员登记后，无记录的人员不能派出。' }
    : { tag: words.QualificationStanding[last.state], says: last.state === 'expired' ? `${last.lastDay} 到期，请尽快安排复训。` : `最迟 ${last.lastDay} 复训。` }
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <div class="head in-row to-ends gap-below">
        <span>岗位培训 <StateTag v-bind="trainingStatus(data).tag" /> <span class="hint">{{ trainingStatus(data).says }}</span></span>
        <EnterQualification v-if="mayEdit" :person="person" @done="load.reload" />
      </div>
      <el-table v-if="data.length" :data="data" row-key="id" size="small">
        <TableColumn v-slot="{ row }" :of="data" label="名称" min-width="190">
          <RouterLink v-if="row.earnedAt" :to="row.earnedAt">{{ plainText(row.title) }}</RouterLink><template v-else>{{ plainText(row.title) }}</template>
          <div class="hint">{{ words.Tier[row.tier].word }} · {{ row.device ?? words.QualificationKind[row.kind].word }}</div>
        </TableColumn>
        <TableColumn v-slot="{ row }" :of="data" label="状态" width="96">
          <StateTag v-bind="words.QualificationStanding[row.state]" /><div v-if="row.withdrawnFor" class="hint">{{ plainText(row.withdrawnFor) }}</div>
        </TableColumn>
        <TableColumn v-slot="{ row }" :of="data" label="有效期" min-width="180">{{ dayText(row.validFrom) }} 至 {{ factText(row.lastDay ?? '长期') }}</TableColumn>
        <TableColumn v-slot="{ row }" :of="data" label="证书" min-width="140">
          {{ plainText(row.issuer) }}<div class="code">{{ plainText(row.number) }}</div>
        </TableColumn>
        <TableColumn v-if="mayEdit" v-slot="{ row }" :of="data" label="操作" width="56" class-name="no-print">
          <KeeperButton v-if="!row.withdrawnFor" :path="`/api/qualifications/${row.id}/withdraw`" word="撤销" :title="`撤销资格：${row.title}`" look="link"
            next="撤销后无法恢复。" :extra-body="{ version: row.version }" @done="load.reload" />
        </TableColumn>
      </el-table>
    </template>
  </LoadState>
</template>
