<script setup lang="ts">
import { ref, shallowRef, watch } from 'vue'
import { call, Problem } from '@/api/client'
import { dayText } from '@/ui/format'

/** 数据纠错: an anonymous form. The sender receives a code with which to look up the answer. */
const props = defineProps<{ enterprise: string, figures: readonly string[] }>()
const open = defineModel<boolean>('open', { required: true })
const dialog = ref<HTMLDialogElement>()
const figure = ref(props.figures[0])
const text = ref('')
const fault = ref('')
const isSending = ref(false)
const receipt = shallowRef<{ code: string, dueAt: string }>()
watch(open, now => {
  if (!now) return dialog.value?.close()
  // Clears the text only after it was sent, so that unsent text is still there when the form is reopened.
  if (receipt.value) text.value = ''
  ;[fault.value, receipt.value] = ['', undefined]
  dialog.value?.showModal()
})
async function send() {
  isSending.value = true
  try {
    receipt.value = await call('POST', '/api/public/doubts', { enterpriseId: props.enterprise, figure: figure.value, text: text.value })
  }
  catch (problem) {
    fault.value = problem instanceof Problem ? problem.title : '提交失败，请稍后再试。'
  }
  isSending.value = false
}
</script>

<template>
  <dialog ref="dialog" aria-label="数据纠错" @close="open = false">
    <template v-if="receipt">
      <h2>已收到</h2>
      <p>查询码 <b class="code">{{ receipt.code }}</b></p>
      <p>生态环境部门将在 {{ dayText(receipt.dueAt) }}前答复。答复显示在企业页面上，也可凭查询码在“<RouterLink to="/doubts">查质疑答复</RouterLink>”中查看。</p>
      <button type="button" @click="open = false">知道了</button>
    </template>
    <form v-else @submit.prevent="send">
      <h2>数据纠错</h2>
      <label for="doubted">有疑问的数据</label>
      <select id="doubted" v-model="figure" required><option v-for="one in figures" :key="one">{{ one }}</option></select>
      <label for="doubt">哪里有误</label>
      <textarea id="doubt" v-model="text" rows="5" maxlength="500" required placeholder="例如：当天企业已停产，数据不应是该数值。无需填写姓名和电话。" />
      <p v-if="fault" role="alert" class="fault">{{ fault }}</p>
      <p class="acts"><button type="button" @click="open = false">取消</button><button type="submit" class="main" :disabled="isSending">提交</button></p>
    </form>
  </dialog>
</template>

<style scoped>
dialog { width: min(480px, 92vw); padding: var(--gap-4); border: 1px solid var(--line); border-radius: var(--radius); }
dialog::backdrop { background: rgb(0 0 0 / 35%); }
textarea, select { width: 100%; margin-top: 4px; padding: 8px; border: 1px solid #cfd7d3; border-radius: var(--radius); font: inherit; }
p + p, p + button { margin-top: var(--gap-3); }
label { display: block; margin-top: var(--gap-3); }
button { padding: 8px 18px; border: 1px solid #cfd7d3; border-radius: var(--radius); background: var(--surface); cursor: pointer; }
.main { border-color: var(--accent); background: var(--accent); color: #fff; }
.acts { display: flex; justify-content: flex-end; gap: var(--gap-2); margin-top: var(--gap-3); }
b { font-size: 18px; }
</style>
