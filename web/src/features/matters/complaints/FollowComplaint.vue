<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { useRoute } from 'vue-router'
import { call, get, Problem } from '@/api/client'
import type { Answer } from '@/api/served'
import { words } from '@/api/words'
import { dayText, plainText } from '@/ui/format'
import AppealList from './AppealList.vue'
import { useSentCodes } from './keptInTab'
import { sendFiles } from './sendFiles'

/** 查投诉进度, by the code that the complainant was given. */
const code = ref(String(useRoute().query.code ?? useSentCodes().value[0] ?? ''))
const complaint = shallowRef<Answer<'/api/public/complaints/{code}'>>()
const fault = ref('')
async function lookUp() {
  if (!code.value.trim()) return
  try { [complaint.value, fault.value] = [await get(`/api/public/complaints/${encodeURIComponent(code.value.trim())}`), ''] }
  catch (thrown) {
    complaint.value = undefined
    fault.value = thrown instanceof Problem && thrown.status === 404 ? '查询码不存在，请核对后重试。' : '查询失败，请稍后再试。'
  }
}
void lookUp()
const steps = computed(() => {
  const it = complaint.value
  if (!it) return []
  const ended = it.state === 'declined' || it.state === 'forwarded'
  return [
    { word: '收到', at: dayText(it.receivedAt), done: true },
    ended ? { word: it.state === 'declined' ? '未受理' : `已转${plainText(it.forwardedTo ?? '')}`, at: it.repliedAt ? dayText(it.repliedAt) : '', done: true }
      : { word: it.acceptedAt ? '已受理' : '待受理', at: it.acceptedAt ? dayText(it.acceptedAt) : `${dayText(it.acceptBy)}前告诉您`, done: it.acceptedAt !== null },
    ...ended ? [] : [
      ...it.repliedAt && !it.seen ? [] : [{ word: it.seen ? '已现场核查' : '现场核查', at: '', done: it.seen }],
      { word: it.repliedAt ? '已答复' : '答复', at: it.repliedAt ? dayText(it.repliedAt) : it.closeBy ? `${dayText(it.closeBy)}前` : '', done
        : it.repliedAt !== null },
    ],
  ]
})
const remark = ref('')
const ratingFault = ref('')
const ratingOptions = Object.entries(words.Satisfaction) as [keyof typeof words.Satisfaction, { word: string }][]
async function rate(satisfaction: keyof typeof words.Satisfaction) {
  ratingFault.value = ''
  try {
    await call('POST', `/api/public/complaints/${encodeURIComponent(code.value.trim())}/rate`, { satisfaction, remark: remark.value || null })
    await lookUp()
  }
  catch (thrown) { ratingFault.value = `评价未能提交：${thrown instanceof Problem ? thrown.title : '请稍后再试。'}` }
}
const isUploading = ref(false)
const uploadFault = ref('')
async function uploadFiles(event: Event) {
  const input = event.target as HTMLInputElement
  ;[isUploading.value, uploadFault.value] = [true, '']
  uploadFault.value = (await sendFiles(code.value.trim(), [...input.files ?? []])).said
  ;[isUploading.value, input.value] = [false, '']
  await lookUp()
}
</script>

<template>
  <h1>查投诉进度</h1>
  <form @submit.prevent="lookUp"><input v-model="code" aria-label="查询码" placeholder="查询码" autocomplete="off"><button type="submit">查询</button></form>
  <p v-if="fault" role="alert" class="fault">{{ fault }}</p>
  <article v-if="complaint">
    <h2>{{ words.Nuisance[complaint.kind].word }}，{{ plainText(complaint.place) }}</h2>
    <p class="hint">{{ complaint.number }}，{{ complaint.desk }}</p>
    <ol><li v-for="step in steps" :key="step.word" :class="{ done: step.done }"><b>{{ step.word }}</b> <span>{{ step.at }}</span></li></ol>
    <p v-if="complaint.extendedFor" class="hint">办理期限已延长，原因：{{ plainText(complaint.extendedFor) }}</p>
    <section v-if="complaint.reply"><h3>答复</h3><p class="said written">{{ plainText(complaint.reply) }}</p></section>
    <p v-if="complaint.filesRemovedAt" class="hint">保留期满，您上传的照片和录像已于 {{ dayText(complaint.filesRemovedAt) }}删除。</p>
    <section v-if="complaint.state === 'received' || complaint.state === 'accepted'">
      <p role="status">{{ isUploading ? '正在上传…' : `已收到 ${complaint.files} 个照片或录像` }}</p>
      <label v-if="!isUploading" class="add">补传照片或录像<input type="file" multiple accept="image/*,video/*" @change="uploadFiles"></label>
      <p v-if="uploadFault" role="alert" class="fault">{{ plainText(uploadFault) }}</p>
    </section>
    <AppealList :appeals="complaint.appeals" />
    <p v-if="complaint.reviewBy" class="hint">如不满意，可在 {{ dayText(complaint.reviewBy) }}前请求上一级机关{{ complaint.appeals.length ? '复核' : '复查' }}。</p>
    <section v-if="complaint.state === 'replied'">
      <p v-if="complaint.satisfaction">您的评价：{{ words.Satisfaction[complaint.satisfaction].word }}</p>
      <template v-else>
        <p class="rate">您对办理结果是否满意？<button v-for="[key, { word }] in ratingOptions" :key="key" type="button" @click="rate(key)">{{ word }}</button></p>
        <input v-model="remark" aria-label="说明" maxlength="500" placeholder="如不满意，可先填写原因">
        <p v-if="ratingFault" role="alert" class="fault">{{ ratingFault }}</p>
      </template>
    </section>
    <section v-if="complaint.reward" class="reward">
      <h3>举报奖励 {{ complaint.reward.amount }} 元</h3>
      <p v-if="complaint.reward.payCode">
        领取码 <b>{{ complaint.reward.payCode }}</b>，请于{{ dayText(complaint.reward.claimBy) }}前凭此码到{{ complaint.desk }}领取，无需提供姓名。
      </p>
      <p v-else>已领取。</p>
    </section>
  </article>
</template>

<style scoped>
form { display: flex; gap: var(--gap-2); max-width: 520px; margin: var(--gap-4) 0; }
input { flex: 1; min-width: 0; min-height: 48px; padding: 10px 12px; border: 1px solid #82908a; border-radius: var(--radius); font-size: 17px; }
button {
  min-height: 44px; padding: 0 20px; border: 1px solid var(--accent); border-radius: var(--radius); background: var(--surface); color: var(--accent);
  font-size: 16px; cursor: pointer;
}
article { max-width: 640px; font-size: 16px; } h2 { font-size: 22px; } h3 { margin: var(--gap-4) 0 4px; font-size: 17px; }
ol { list-style: none; margin: var(--gap-4) 0; padding: 0; } li { padding: 10px 0 10px var(--gap-4); border-left: 3px solid var(--line); color: var(--ink-2); }
li span { margin-left: var(--gap-3); } .done { border-color: var(--accent); color: var(--ink); }
.rate { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-2); margin: var(--gap-4) 0 var(--gap-2); } .rate + input { width: 100%; }
.reward { padding: var(--gap-4); border-radius: var(--radius); background: var(--accent-soft); } .reward h3 { margin-top: 0; } .reward b { font-size: 20px; }
.add {
  position: relative; display: inline-block; padding: 10px 20px; border: 1px solid var(--accent); border-radius: var(--radius); color: var(--accent);
  margin: var(--gap-2) 0;
}
.add input { position: absolute; inset: 0; width: 100%; min-height: 0; opacity: 0; cursor: pointer; } .add:focus-within { outline: 2px solid var(--accent); }
</style>
