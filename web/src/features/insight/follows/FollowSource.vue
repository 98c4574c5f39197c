<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRoute } from 'vue-router'
import { call, get, Problem } from '@/api/client'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'

/** 关注: subscribes to changes by email or with a feed reader. */
const id = String(useRoute().params.id)
const load = useLoad(() => get(`/api/public/sources/${id}`))
const channels = useLoad(() => get('/api/public/follows'))
const wholeCounty = ref(false)
const address = ref('')
const fault = ref('')
const isSending = ref(false)
const isSent = ref(false)
const feed = computed(() => `${location.origin}/api/public/sources/${id}/feed`)
const isCopied = ref(false)

async function requestFollow() {
  isSending.value = true
  fault.value = ''
  try {
    const target = wholeCounty.value ? { division: load.data.value!.county.division } : { enterpriseId: id }
    await call('POST', '/api/public/follows', { address: address.value, ...target })
    isSent.value = true
  }
  catch (problem) {
    fault.value = problem instanceof Problem ? problem.title : '提交失败，请稍后再试。'
  }
  isSending.value = false
}
async function copy() {
  try { await navigator.clipboard.writeText(feed.value); isCopied.value = true }
  catch { isCopied.value = false }
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <p><RouterLink :to="`/sources/${id}`">‹ {{ plainText(data.name) }}</RouterLink></p>
      <h1>关注{{ plainText(data.name) }}</h1>
      <p class="gap-around">公布处罚、黄红牌、信用评价，或监测结果超出限值时，您将收到通知。</p>
      <section v-if="channels.data.value?.byMail" class="card">
        <h2>用邮件</h2>
        <p v-if="isSent" role="status">请打开刚发到 <b>{{ address }}</b> 的邮件，点击其中的链接即可关注。如几分钟内未收到，请查看垃圾邮件。</p>
        <form v-else @submit.prevent="requestFollow">
          <fieldset>
            <legend>关注范围</legend>
            <label><input v-model="wholeCounty" type="radio" :value="false"> 仅关注该企业</label>
            <label><input v-model="wholeCounty" type="radio" :value="true"> {{ data.county.name }}的所有企业</label>
          </fieldset>
          <label for="address">邮箱</label>
          <div class="line">
            <input id="address" v-model="address" type="email" required maxlength="200" autocomplete="email" placeholder="name@example.com">
            <button type="submit" class="main" :disabled="isSending">关注</button>
          </div>
          <p v-if="fault" role="alert" class="fault">{{ fault }}</p>
          <p class="hint">每天最多一封，每封均附取消链接。邮箱仅用于发送通知，加密保存，工作人员也无法查看关注人及其关注的企业。</p>
        </form>
      </section>
      <section class="card">
        <h2>用阅读器</h2>
        <p>手机和电脑上的订阅软件（RSS、Atom 阅读器）可自动查看新消息，无需提供邮箱。请将以下地址添加到软件中：</p>
        <div class="line"><input :value="feed" readonly aria-label="订阅地址" @focus="($event.target as HTMLInputElement).select()">
          <button type="button" @click="copy">{{ isCopied ? '已复制' : '复制地址' }}</button></div>
        <p v-if="channels.data.value && !channels.data.value.byMail" class="hint">如无阅读器，可将企业页面加入浏览器书签，随时打开查看；页面上的监管记录按日期排列。</p>
      </section>
    </template>
  </LoadState>
</template>

<style scoped>
h1 { font-size: 26px; overflow-wrap: anywhere; } h2 { font-size: 18px; margin-bottom: var(--gap-2); }
section { max-width: 680px; margin-bottom: var(--gap-4); padding: var(--gap-4); }
fieldset { margin: 0 0 var(--gap-3); padding: 0; border: 0; } fieldset label { display: block; padding: 4px 0; } legend { padding: 0; }
.line { display: flex; flex-wrap: wrap; gap: var(--gap-2); margin: var(--gap-2) 0; }
.line input { flex: 1; min-width: 200px; padding: 9px 12px; border: 1px solid #cfd7d3; border-radius: var(--radius); font: inherit; }
button { padding: 9px 18px; border: 1px solid #cfd7d3; border-radius: var(--radius); background: var(--surface); cursor: pointer; }
.main { border-color: var(--accent); background: var(--accent); color: #fff; }
</style>
