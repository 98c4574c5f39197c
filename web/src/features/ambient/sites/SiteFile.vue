<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import { get } from '@/api/client'
import { words } from '@/api/words'
import { useDivisions } from '@/frame/divisions'
import { useSession } from '@/frame/session'
import { usePage } from '@/frame/usePage'
import RequestForm from '@/ui/RequestForm.vue'
import DetailPage from '@/ui/DetailPage.vue'
import LoadState from '@/ui/LoadState.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import LoggerForm from './LoggerForm.vue'
import RuleLink from './RuleLink.vue'
import SiteCourse from './SiteCourse.vue'
import SiteForm from './SiteForm.vue'
import SitePurposes from './SitePurposes.vue'

const [session, divisions, router] = [useSession(), useDivisions(), useRouter()]
const page = usePage((): string | undefined => load.data.value?.site.name)
const id = page.param('id')
const load = useLoad(() => get(`/api/sites/${id}`))
useLive('sites', () => void load.reload(), 5000)
const columns = matchMedia('(max-width: 900px)').matches ? 1 : 3

const dialogs = ref({ change: false, logger: false, close: false })
const closeLabel = computed(() => (load.data.value?.site.closed ? '恢复使用' : '停用'))
const acts = computed(() => {
  const file = load.data.value
  if (!file || !session.may('manageMonitors')) return []
  return [
    ...file.site.closed ? [] : [{ key: 'import', word: '导入数据' }],
    { key: 'change', word: '修改' },
    ...file.systemType ? [{ key: 'logger', word: '设置数采仪' }] : [],
    { key: 'close', word: closeLabel.value, danger: !file.site.closed },
  ]
})
function onAction(key: string) {
  if (key === 'change' || key === 'logger' || key === 'close') dialogs.value[key] = true
  else void router.push(`/sites/import?kind=site-values-${load.data.value?.site.kind}`)
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data, data: { site } }">
      <DetailPage :title="site.name" :subtitle="`${site.code} · ${words.SiteKind[site.kind].word} · ${divisions.nameOf(site.division) ?? site.division}`"
        :state="site.closed ? { word: '已停用', tone: 'paused' } : { word: '在用', tone: 'good' }" :acts="acts"
        :sections="[{ key: 'facts', title: '事权和规则' }, ...site.purpose ? [{ key: 'purpose', title: '评价用途' }] : [], { key: 'values', title: '监测数据' }]"
        @act="onAction">
        <template #section-facts>
          <el-descriptions :column="columns" border size="small">
            <el-descriptions-item label="事权">{{ words.SiteLevel[site.level].word }}</el-descriptions-item>
            <el-descriptions-item label="责任单位">{{ plainText(site.keeper) || '未登记' }}</el-descriptions-item>
            <el-descriptions-item label="监测部门">{{ plainText(site.department) }}</el-descriptions-item>
            <el-descriptions-item label="现行规则" :span="columns">
              <RuleLink v-if="data.rule" :rule="data.rule" />
              <template v-else>{{ site.kind === 'soil' ? '未登记用地类型，无法选用标准' : '无环境质量标准，不评价是否达标' }}</template>
              <template v-if="site.zone || site.lake">　按{{ site.zone ? words.SiteZone[site.zone].word : '湖库' }}评价</template>
            </el-descriptions-item>
            <el-descriptions-item label="监测方法">{{ plainText(site.method) || '未登记' }}</el-descriptions-item>
            <el-descriptions-item label="位置">东经 {{ site.longitude.toFixed(4) }}°，北纬 {{ site.latitude.toFixed(4) }}°</el-descriptions-item>
            <el-descriptions-item label="数采仪"><span :class="{ code: site.mn }">{{ site.mn ?? '没有直连' }}</span></el-descriptions-item>
          </el-descriptions>
        </template>
        <template #section-purpose><SitePurposes :file="data" @done="load.reload()" /></template>
        <template #section-values><SiteCourse :id="id" :name="site.name" /></template>
      </DetailPage>
      <SiteForm v-model:open="dialogs.change" :file="data" @done="load.reload()" />
      <LoggerForm v-model:open="dialogs.logger" :file="data" @done="load.reload()" />
      <RequestForm v-model:open="dialogs.close" :path="`/api/sites/${id}/close`" :title="`${closeLabel}点位`" :verb="closeLabel"
        :next="site.closed ? undefined : '已有的数据保留，不再接收新数据。'" :extra-body="{ version: data.version, closed: !site.closed }" @done="load.reload()"
        @stale="load.reload()" />
    </template>
  </LoadState>
</template>
