<script setup lang="ts">
import { ref } from 'vue'
import { useRoute } from 'vue-router'
import { call, get, Problem } from '@/api/client'
import { words } from '@/api/words'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import { dayText, plainText } from '@/ui/format'

/** The page that an enterprise sees on scanning the door code: who is visiting, why, and that the visit was approved. Afterwards the enterprise can rate the
 * visit. */
const code = String(useRoute().params.code)
const load = useLoad(() => get(`/api/public/visits/${code}`))
const ratings = Object.entries(words.VisitRating) as [keyof typeof words.VisitRating, { word: string }][]
const remark = ref('')
const fault = ref('')
async function rateVisit(rating: keyof typeof words.VisitRating) {
  try {
    await call('POST', `/api/public/visits/${code}/rate`, { rating, remark: remark.value || null })
    fault.value = ''
  }
  catch (thrown) { fault.value = thrown instanceof Problem ? thrown.title : '提交失败，请稍后再试。' }
  await load.reload()
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <article>
        <h1>{{ data.agency }}的检查</h1>
        <p class="ok">已审批{{ data.approval ? `，${data.approval}` : '' }}</p>
        <dl class="term-list">
          <dt>检查对象</dt><dd>{{ plainText(data.target) }}</dd>
          <dt>检查日期</dt><dd>{{ dayText(data.on) }}</dd>
          <dt>检查事项</dt><dd>{{ data.matter }}</dd>
          <dt>检查人员</dt><dd><p v-for="one in data.visitors" :key="one.certificate" class="gap-below">
            <b>{{ plainText(one.name) }}</b>，{{ one.unit }}<br>执法证号 {{ one.certificate }}</p></dd>
        </dl>
        <p class="hint">请核对执法证件；如人员不符、未出示证件，可拒绝检查并拨打 12369。</p>
        <section v-if="data.over">
          <h2>对本次检查的评价</h2>
          <p v-if="data.rating">您的评价：{{ words.VisitRating[data.rating].word }}</p>
          <template v-else>
            <textarea v-model="remark" rows="2" maxlength="500" aria-label="说明" placeholder="情况说明（选填）" />
            <p class="ways in-row"><button v-for="[key, { word }] in ratings" :key="key" type="button" @click="rateVisit(key)">{{ word }}</button></p>
          </template>
          <p v-if="fault" role="alert" class="fault">{{ fault }}</p>
        </section>
      </article>
    </template>
  </LoadState>
</template>

<style scoped>
article { max-width: 560px; font-size: 17px; } h1 { font-size: 24px; } h2 { margin-top: var(--gap-6); font-size: 19px; }
.ok {
  margin: var(--gap-3) 0; padding: var(--gap-3); border-radius: var(--radius); background: var(--accent-soft); color: var(--in-time-text); font-weight: 600;
}
textarea { width: 100%; padding: 10px; border: 1px solid #82908a; border-radius: var(--radius); font: inherit; }
button {
  flex: 1; min-height: 50px; border: 2px solid var(--accent); border-radius: var(--radius); background: var(--surface); color: var(--accent); font-size: 17px;
  cursor: pointer;
}
</style>
