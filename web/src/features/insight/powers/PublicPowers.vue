<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRoute } from 'vue-router'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import PublicList, { type PublicQuery } from '@/ui/PublicList.vue'
import { paperDate } from '@/ui/format'
import FactTable from './FactTable.vue'

/** Shows who may enforce, with which powers, in which steps, and how to object. The URL names the one part that is shown. */
const route = useRoute()
const load = useLoad(() => get('/api/public/enforcement'))
const parts = { agencies: '执法机关', entrusted: '委托执法', officers: '执法人员',
  powers: '处罚事项', procedure: '办案程序', benchmarks: '裁量基准', remedies: '救济途径', plans: '检查计划' }
const part = computed(() => Object.keys(parts).find(key => key === route.query.part) ?? 'agencies')
const q = ref('')
const powers = computed(() => (load.data.value?.powers ?? [])
  .map(one => [`${one.cause}${one.limited ? `〔${one.limited}〕` : ''}`, one.violates || '见处罚依据', `${one.basis}${one.confirmed ? '' : '（待与原文核对）'}`,
    one.fine, one.further || '无'])
  .filter(row => row.some(cell => cell.includes(q.value.trim()))))
const limitRows = (all: readonly Schemas['PublicPowersLimit'][]) => all.map(one => [one.name, one.time, one.from, one.source])
</script>

<template>
  <h1>执法公示</h1>
  <p class="lead">
    公示执法主体和人员、处罚事项及救济途径。办案中的<RouterLink to="/announcements">听证和送达公告</RouterLink>、办结后的<RouterLink to="/decisions">处罚决定</RouterLink>和<RouterLink
      to="/typical-cases">典型案例</RouterLink>另有专页。
  </p>
  <nav aria-label="公示内容">
    <RouterLink v-for="(word, key) in parts" :key="key" :to="{ query: { part: key } }" replace :class="{ here: key === part }"
      :aria-current="key === part ? 'page' : 'false'">{{ word }}</RouterLink>
  </nav>
  <PublicList v-if="part === 'officers'" v-slot="{ rows }" :read="(query: PublicQuery) => get('/api/public/enforcement/officers', query)" label="查找执法人员"
    example="姓名、执法证号、单位" empty="尚未登记持证的执法人员。">
    <p class="hint">执法须两人以上并出示证件。此处仅列出证件当前有效的人员；如未查到，可向执法机关核实。</p>
    <FactTable :heads="['姓名', '单位', '执法证号', '有效期至']" :rows="rows.map(one => [one.name, one.organisation, one.certificate, one.validTo])" />
  </PublicList>
  <LoadState v-else :load="load">
    <template #default="{ data }">
      <FactTable v-if="part === 'agencies'" :heads="['机关', '辖区', '地址', '电话']" :rows="data.agencies.map(one => [one.name, one.area, one.address, one.phone])" />
      <template v-else-if="part === 'entrusted'">
        <FactTable v-if="data.entrusted.length" :heads="['委托机关', '受委托组织', '委托书', '事项', '权限', '期限']" :rows="data.entrusted.map(({ by, to, terms }) =>
          [by, to, terms.number, terms.matters, words.EntrustedPower[terms.power].word, `${terms.from} 至 ${terms.until}`])" />
        <p v-else class="lead">暂无受委托实施行政处罚的组织。</p>
      </template>
      <template v-else-if="part === 'powers'">
        <input v-model="q" type="search" aria-label="查找处罚事项" placeholder="违法行为、法律名称">
        <p class="hint">{{ paperDate(data.day) }} 施行的法律法规，共 {{ powers.length }} 项。仅列出市、县生态环境部门可实施的事项；与其他部门分工或须经指定的事项另有注明。以法律条文为准。</p>
        <FactTable :heads="['违法行为', '违反', '处罚依据', '罚款', '其他处理']" :rows="powers" />
      </template>
      <template v-else-if="part === 'procedure'">
        <p class="lead">普通程序：立案，调查取证，案件审查，告知并听取陈述申辩或听证，重大案件法制审核和集体讨论，决定，送达，公开，执行。</p>
        <FactTable :heads="['环节', '期限', '起算', '依据']" :rows="limitRows(data.procedure)" />
      </template>
      <template v-else-if="part === 'benchmarks'">
        <p v-if="!data.benchmarks.length" class="lead">本站尚未载入现行的裁量基准，可向执法机关索取。法定的罚款幅度见“处罚事项”。</p>
        <details v-for="(one, at) in data.benchmarks" :key="at">
          <summary>{{ one.title }} <span class="hint">{{ one.document }}，{{ one.from }} 起施行</span></summary>
          <FactTable :heads="['裁量因素', '档次']" :rows="one.factors.map(factor => [factor.factor, factor.grades.join('；')])" />
        </details>
      </template>
      <template v-else-if="part === 'remedies'">
        <FactTable :heads="['权利', '期限', '起算', '依据']" :rows="limitRows(data.remedies)" />
        <h2>受理机关</h2>
        <FactTable :heads="['作出决定的机关', '行政复议', '行政诉讼', '可听证的罚款']" :rows="data.agencies.map(one => [one.name, one.reviewBody, one.court, one.hearing])" />
      </template>
      <template v-else>
        <p class="lead">随机抽查的计划、抽取办法和结果见<RouterLink to="/draws">双随机抽查</RouterLink>。</p>
        <h2>{{ data.day.slice(0, 4) }} 年现场检查计划</h2>
        <FactTable v-if="data.plans.length" :heads="['区县', '制定', '企业（家）', '一季度（次）', '二季度（次）', '三季度（次）', '四季度（次）']"
          :rows="data.plans.map(one => [one.area, one.by, one.enterprises, ...one.quarters])" />
        <p v-else class="hint">今年暂无经批准的计划。</p>
      </template>
    </template>
  </LoadState>
</template>

<style scoped>
h1 { font-size: 28px; } h2 { margin: var(--gap-6) 0 var(--gap-2); font-size: 19px; } .lead { margin: var(--gap-3) 0; font-size: 16px; }
nav { display: flex; flex-wrap: wrap; gap: 0 var(--gap-6); margin-bottom: var(--gap-3); border-bottom: 1px solid var(--line); font-size: 16px; }
nav a { min-height: 44px; padding: 10px 2px; color: var(--ink-2); } nav a.here { color: var(--accent); font-weight: 600; box-shadow: 0 2px 0 var(--accent); }
input { width: min(560px, 100%); min-height: 44px; margin: var(--gap-2) 0; padding: 10px 12px; font-size: 16px; }
input { border: 1px solid #82908a; border-radius: var(--radius); }
summary { padding: 10px 0; font-size: 16px; }
</style>
