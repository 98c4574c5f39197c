<script setup lang="ts">
import { useRoute } from 'vue-router'
import { get } from '@/api/client'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import { paperDate, plainText, shortText } from '@/ui/format'

/** One decision as published. After a withdrawal or the end of its term, only its number, its dates and the reason remain. */
const route = useRoute()
const load = useLoad(() => get(`/api/public/decisions/${String(route.params.id)}`))
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data: one }">
      <p><RouterLink to="/decisions">‹ 全部处罚决定</RouterLink></p>
      <article class="card">
        <h1>{{ one.number }}</h1>
        <p v-if="one.withdrawnAt" class="box-refused gap-around">本决定的公开已于 {{ shortText(one.withdrawnAt) }} 撤回。理由：{{ plainText(one.withdrawnReason ?? '') }}</p>
        <p v-else-if="one.endedAt" class="ended">{{ paperDate(one.endedAt) }}：{{ one.endNote }}</p>
        <dl class="gap-above">
          <template v-if="!one.withdrawnAt && !one.endedAt">
            <div><dt>当事人</dt><dd>{{ plainText(one.party ?? '') }}</dd></div>
            <div v-if="one.creditCode"><dt>统一社会信用代码</dt><dd class="code">{{ one.creditCode }}</dd></div>
            <div v-if="one.legalRepresentative">
              <dt>{{ one.creditCode?.startsWith('92') ? '经营者' : '法定代表人（负责人）' }}</dt>
              <dd>{{ plainText(one.legalRepresentative) }}</dd>
            </div>
            <div><dt>违法行为类型</dt><dd>{{ plainText(one.cause ?? '') }}</dd></div>
            <div><dt>主要违法事实</dt><dd>{{ plainText(one.facts ?? '') }}</dd></div>
            <div><dt>违法地点</dt><dd>{{ plainText(one.place ?? '') }}</dd></div>
            <div><dt>处罚依据</dt><dd>{{ plainText(one.basis ?? '') }}</dd></div>
            <div><dt>处罚结果</dt><dd><b>{{ one.result }}</b></dd></div>
          </template>
          <div><dt>作出决定的机关</dt><dd>{{ one.agency }}</dd></div>
          <div><dt>决定日期</dt><dd>{{ paperDate(one.decidedOn) }}</dd></div>
          <div><dt>公开时间</dt><dd>{{ shortText(one.publishedAt) }}</dd></div>
          <div v-if="one.shownUntil"><dt>公示至</dt><dd>{{ paperDate(one.shownUntil) }}</dd></div>
          <div v-if="one.sha256">
            <dt>公开文本校验值</dt>
            <dd>
              <span class="code">{{ one.sha256 }}</span>
              　<RouterLink class="no-print" :to="{ path: '/proof', query: { sha256: one.sha256 } }">核验是否被改动</RouterLink>
            </dd>
          </div>
        </dl>
      </article>
    </template>
  </LoadState>
</template>

<style scoped>
.card { margin-top: var(--gap-3); padding: var(--gap-6); }
.ended { padding: var(--gap-3); margin: var(--gap-3) 0; background: var(--accent-soft); }
dl > div { display: grid; grid-template-columns: 150px 1fr; gap: var(--gap-3); padding: 10px 0; border-bottom: 1px solid var(--line); }
dd { white-space: pre-wrap; }
@media (max-width: 600px) { dl > div { grid-template-columns: minmax(0, 1fr); gap: 2px; } }
</style>
