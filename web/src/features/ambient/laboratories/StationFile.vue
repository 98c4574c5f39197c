<script setup lang="ts">
import { ref } from 'vue'
import { useRoute } from 'vue-router'
import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import { usePage } from '@/frame/usePage'
import RequestForm from '@/ui/RequestForm.vue'
import type { FormValues } from '@/ui/formOptions'
import DetailPage from '@/ui/DetailPage.vue'
import LoadState from '@/ui/LoadState.vue'
import { perform, confirmAction } from '@/ui/feedback'
import StateTag from '@/ui/StateTag.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dayText, factText, plainText } from '@/ui/format'
import CapabilityBars from './CapabilityBars.vue'

const id = String(useRoute().params.id)
const canManage = useSession().may('manageMonitors')
const load = useLoad(() => get(`/api/laboratories/${id}`))
usePage(() => load.data.value?.name)
useLive('laboratories', () => void load.reload())

const [isAmendOpen, isItemFormOpen, itemValues] = [ref(false), ref(false), ref<FormValues>({})]
const acts = canManage ? [{ key: 'enter', word: '添加认定项目', primary: true }, { key: 'amend', word: '修改' }] : []
function openItemForm(initial: FormValues) { [itemValues.value, isItemFormOpen.value] = [initial, true] }
function onAction(key: string) {
  if (key === 'amend') isAmendOpen.value = true
  else openItemForm({ matrix: 'water', unit: 'mg/L', validUntil: load.data.value?.items[0]?.validUntil ?? null })
}
async function remove(item: Schemas['ReadLaboratoriesItem']) {
  if (await confirmAction(`删除认定项目${item.name}？已有的分析记录不受影响。`, '删除')) {
    await perform(() => call('POST', `/api/laboratories/${id}/items/${item.id}/remove`), '已删除')
    await load.reload()
  }
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data: { name, place, area, certificate, version, checks, digest, people, instruments, items } }">
      <DetailPage :title="name" :subtitle="`${place} · ${certificate ? `资质认定证书 ${certificate}` : '未登记资质认定证书'}`" :acts="acts" :sections="[
        { key: 'checks', title: '能力核查' }, { key: 'items', title: '认定项目', count: items.length },
        { key: 'instruments', title: '仪器', count: instruments.length }, { key: 'people', title: '人员', count: people.length },
      ]" @act="onAction">
        <template #section-checks>
          <CapabilityBars :checks="checks" />
          <p class="links">
            <RouterLink :to="`/rules/${digest}`">要求的出处</RouterLink>
            <RouterLink :to="{ path: '/station-audits', query: { q: name } }">本站的质量核查</RouterLink>
            <RouterLink :to="{ path: '/lab-samples', query: { q: name } }">本站的样品</RouterLink>
          </p>
        </template>
        <template #section-items>
          <el-table v-if="items.length" :data="items" size="small">
            <TableColumn v-slot="{ row }" :of="items" label="类别" width="110">{{ words.SampleMatrix[row.matrix].word }}</TableColumn>
            <TableColumn v-slot="{ row }" :of="items" label="项目" min-width="110">{{ plainText(row.name) }}</TableColumn>
            <TableColumn v-slot="{ row }" :of="items" label="方法" min-width="300">{{ plainText(row.method) }}</TableColumn>
            <TableColumn v-slot="{ row }" :of="items" label="检出限" width="110">
              {{ row.detectionLimit === null ? '无' : `${row.detectionLimit} ${row.unit}` }}
            </TableColumn>
            <TableColumn v-slot="{ row }" :of="items" label="保存期" width="130">
              <template v-if="row.holdingHours">{{ row.holdingHours }} 小时</template>
              <span v-else class="hint">{{ row.usualHours ? `通用 ${row.usualHours} 小时` : '不判定' }}</span>
            </TableColumn>
            <TableColumn v-slot="{ row }" :of="items" label="有效期至" min-width="150">
              {{ dayText(row.validUntil) }} <StateTag v-if="!row.holds" word="不在有效期" tone="bad" />
            </TableColumn>
            <TableColumn v-if="canManage" v-slot="{ row }" :of="items" label="操作" width="100">
              <button type="button" class="as-link" @click="openItemForm({ ...row })">修改</button>
              <button type="button" class="as-link second" @click="remove(row)">删除</button>
            </TableColumn>
          </el-table>
          <p v-else class="hint">暂无认定项目：登记前，该站不能录入分析结果。</p>
          <p v-if="canManage" class="links"><RouterLink to="/laboratories/import">导入证书附表</RouterLink></p>
        </template>
        <template #section-instruments>
          <el-table v-if="instruments.length" :data="instruments" size="small">
            <TableColumn v-slot="{ row }" :of="instruments" label="编号" min-width="120">
              <RouterLink :to="`/equipment/${row.id}`">{{ row.number }}</RouterLink>
            </TableColumn>
            <TableColumn v-slot="{ row }" :of="instruments" label="种类" min-width="170">{{ row.kindName }}</TableColumn>
            <TableColumn v-slot="{ row }" :of="instruments" label="型号" min-width="110">{{ plainText(row.model) }}</TableColumn>
            <TableColumn v-slot="{ row }" :of="instruments" label="检定" min-width="280">
              <StateTag v-if="row.unfit" :word="row.unfit" tone="bad" />
              <template v-else>{{ row.certificate ? `${plainText(row.certificate)}，有效期至 ${factText(row.calibratedUntil ?? '未登记')}` : '登记为无需检定' }}</template>
            </TableColumn>
          </el-table>
          <p v-else class="hint">装备台账中暂无该机构的仪器。</p>
          <p class="links"><RouterLink :to="{ path: '/equipment', query: { organisationId: id } }">在装备台账中登记仪器和检定</RouterLink></p>
        </template>
        <template #section-people>
          <p v-if="people.length" class="links">
            <RouterLink v-for="person in people" :key="person.id" :to="`/people/${person.id}`">{{ plainText(person.name) }}</RouterLink>
          </p>
          <p v-else class="hint">该机构尚未登记在岗人员。</p>
        </template>
      </DetailPage>
      <RequestForm v-model:open="isAmendOpen" :path="`/api/laboratories/${id}/amend`" title="修改监测站" verb="保存" :initial="{ name, area, certificate }"
        :extra-body="{ version }" @done="load.reload()" @stale="load.reload()" />
      <RequestForm v-model:open="isItemFormOpen" :path="`/api/laboratories/${id}/items`" title="认定项目" verb="保存" next="类别、项目和方法相同时，更新原记录。"
        :initial="itemValues" @done="load.reload()" />
    </template>
  </LoadState>
</template>

<style scoped>
.links { display: flex; flex-wrap: wrap; gap: var(--gap-1) var(--gap-4); margin-top: var(--gap-3); }
.second { margin-left: var(--gap-3); }
</style>
