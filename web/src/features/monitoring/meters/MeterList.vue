<script setup lang="ts">
import { ref } from 'vue'
import { get } from '@/api/client'
import { useDivisions } from '@/frame/divisions'
import { useSession } from '@/frame/session'
import RequestForm from '@/ui/RequestForm.vue'
import ListPage from '@/ui/ListPage.vue'
import { useLive } from '@/ui/useLive'
import { useFollowingLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import { keepUnasked, kwText, type MeterRow } from './meter'

const session = useSession()
const divisions = useDivisions()
const ongoingViolations = useFollowingLoad(() => get('/api/meters/violations', { ...divisions.scope, state: 'goingOn', size: 1 }))
useLive('meters', () => void ongoingViolations.reload())

const list = ref<{ reload: () => Promise<void> }>()
const open = ref(false)
const editedMeter = ref<MeterRow>()
function openForm(row?: MeterRow) { [editedMeter.value, open.value] = [row, true] }
</script>

<template>
  <ListPage ref="list" name="meters" path="/api/meters" search-for="企业、设备、MN" :row-path="row => `/meters/plants/${row.enterpriseId}`"
    :lead="({ counts }) => `已监控 ${counts.production ?? 0} 台生产设施、${counts.treatment ?? 0} 台治理设施。生产时治理设施未运行的记录列在本页下方。`"
    :shows="['enterpriseName', 'name', 'kind', 'meterState', 'kw', 'ratedKw', 'at', 'code']" :looks="{ kw: { text: row => kwText(row.kw) } }"
    :empty="{ title: '暂无用电监控点', detail: '先登记企业的用电数采仪，再将每台生产、治理设施的设施编码登记为监控点，并设置联动关系。' }">
    <template #actions><el-button v-if="session.may('editSources')" type="primary" @click="openForm()">登记监控点</el-button></template>
    <template #above>
      <p v-for="one in ongoingViolations.data.value?.items" :key="one.id" class="going-on inset" role="status">
        <b class="fault">当前有 {{ ongoingViolations.data.value?.total }} 处治污设施未同步运行。</b>
        最近一处为{{ plainText(one.enterpriseName) }}，已持续 {{ one.minutes }} 分钟。
        <RouterLink to="/meters/violations?state=goingOn">查看全部</RouterLink>
      </p>
    </template>
    <template #row-actions="{ row }">
      <button v-if="session.may('editSources')" type="button" class="as-link" @click.stop="openForm(row)">修改</button>
      <RouterLink v-else :to="`/meters/plants/${row.enterpriseId}`">曲线</RouterLink>
    </template>
  </ListPage>
  <RequestForm v-model:open="open" :method="editedMeter ? 'PUT' : 'POST'" :path="editedMeter ? `/api/meters/${editedMeter.id}` : '/api/meters'"
    :title="editedMeter ? `修改监控点：${editedMeter.name}` : '登记用电监控点'" :verb="editedMeter ? '保存' : '登记'" next="登记后每两分钟按新读数判断设备状态。"
    :initial="editedMeter ?? { kind: 'production', ratedKw: 100, ctRatio: 1 }" :overrides="editedMeter && { enterpriseId: null, kind: null }"
    :extra-body="editedMeter && keepUnasked(editedMeter)" @done="list?.reload()" />
</template>
