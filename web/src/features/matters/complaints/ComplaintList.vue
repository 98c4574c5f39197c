<script setup lang="ts">
import { ref } from 'vue'
import { get, getAll } from '@/api/client'
import { words } from '@/api/words'
import { useDivisions } from '@/frame/divisions'
import { useSession } from '@/frame/session'
import { fieldsOf, overrideFields } from '@/ui/formOptions'
import DayRange from '@/ui/DayRange.vue'
import { tabsOf } from '@/ui/list/columns'
import ListPage from '@/ui/ListPage.vue'
import { daysOfPeriod } from '@/ui/periods'
import { useLive } from '@/ui/useLive'
import { useFollowingLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import RegisterComplaint from './RegisterComplaint.vue'

/** Lists the complaints, open ones first by deadline. Above the list are the rates of the last year and the places with repeated complaints. */
const [session, divisions] = [useSession(), useDivisions()]
const lastMonths = daysOfPeriod('twelveMonths')
const rates = useFollowingLoad(() => get('/api/complaints/rates', { ...lastMonths, ...divisions.scope }))
useLive('complaints', () => void rates.reload())
const forms = {
  async accept() {
    const joinable = (await getAll('/api/complaints', { state: 'accepted' })).filter(one => one.clueId)
    const choices = Object.fromEntries(joinable.map(one => [one.number, plainText(`${one.number} ${one.enterpriseName ?? one.place}：${one.gist}`)]))
    return overrideFields(fieldsOf('/api/complaints/{}/accept') ?? [], { joinNumber: { kind: 'choice', choices, hint: '如已有同一事项的举报，请选择该举报合并办理' } })
  },
}
const isRegisterOpen = ref(false)
const percentOf = (part: number, of: number) => `${Math.round(part / of * 100)}%`
const yearLink = (query: Record<string, string> = {}) => ({ path: '/complaints', query: { ...lastMonths, ...query } })
</script>

<template>
  <ListPage name="complaints" path="/api/complaints" by-division sort="pressing" :row-path="row => `/complaints/${row.id}`"
    :states="tabsOf(words.ComplaintState)" search-for="内容、地点、企业、工单号" :behind="['from']" :many-forms="forms"
    :shows="['text', 'dueAt', 'state', 'enterpriseName', 'kind', 'channel', 'place', 'receivedAt', 'county', 'number']"
    :looks="{
      text: { label: '反映的问题', minWidth: 260, text: row => row.gist + (row.importedOn ? '（历史导入）' : '') }, dueAt: { label: '期限' },
      place: { unprinted: true }, receivedAt: { kind: 'date' },
    }"
    :empty="{ title: '暂无举报', detail: '在此办理群众通过公开网站提交以及12369、12345转办的投诉。' }">
    <template #actions>
      <el-button v-if="session.may('registerComplaints')" @click="$router.push('/complaints/import')">导入工单</el-button>
      <el-button v-if="session.may('takeComplaints')" type="primary" @click="isRegisterOpen = true">登记举报</el-button>
      <span v-else class="hint">如需登记举报，请交内勤或执法人员办理</span>
      <RegisterComplaint v-model:open="isRegisterOpen" />
    </template>
    <template #filters="{ filter }">
      <el-tag v-if="filter.county" closable @close="filter.county = undefined">{{ divisions.nameOf(filter.county) ?? '一个区县' }}</el-tag>
      <el-tag v-if="filter.enterpriseId" closable @close="filter.enterpriseId = undefined">一家企业的</el-tag>
    </template>
    <template #more="{ filter }">
      <DayRange v-model:from="filter.from" v-model:to="filter.to" />
      <el-button @click="$router.push('/map?layers=complaints')">在地图上查看</el-button>
    </template>
    <template #above>
      <div v-if="rates.data.value?.received" class="rates">
        <p>近一年收到 <RouterLink :to="yearLink()">{{ rates.data.value.received }}</RouterLink> 件</p>
        <p v-if="rates.data.value.due">
          按期办结 <RouterLink :to="yearLink({ figure: 'inTime' })">{{ percentOf(rates.data.value.inTime, rates.data.value.due) }}</RouterLink>
        </p>
        <p v-if="rates.data.value.looked">
          属实 <RouterLink :to="yearLink({ figure: 'proved' })">{{ percentOf(rates.data.value.proved, rates.data.value.looked) }}</RouterLink>
        </p>
        <p v-if="rates.data.value.rated">{{ rates.data.value.rated }} 人评价，满意 <b>{{ percentOf(rates.data.value.content, rates.data.value.rated) }}</b></p>
        <p v-if="rates.data.value.spots.length" class="spots">
          反复反映：
          <RouterLink v-for="spot in rates.data.value.spots.slice(0, 3)" :key="spot.name"
            :to="yearLink(spot.enterpriseId ? { enterpriseId: spot.enterpriseId } : { q: spot.name })">
            {{ plainText(spot.name) }} {{ spot.count }} 件
          </RouterLink>
        </p>
      </div>
    </template>
  </ListPage>
</template>

<style scoped>
.rates { display: flex; flex-wrap: wrap; gap: var(--gap-2) var(--gap-6); align-items: baseline; padding: var(--gap-3) var(--gap-4); color: var(--ink-2); }
.rates b, .rates p:not(.spots) a { font-size: 20px; font-weight: 600; } .rates b { color: var(--ink); }
.spots { flex: 1 1 320px; } .spots a { display: inline-block; margin-right: var(--gap-3); }
</style>
