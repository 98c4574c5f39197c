<script setup lang="ts">
import { ref, watch, watchEffect } from 'vue'
import type { Schemas } from '@/api/served'
import { confirmAction } from '@/ui/feedback'
import { useUnloadWarning } from '@/ui/useUnloadWarning'
import { plainText } from '@/ui/format'

/** Initial passwords, to be printed and cut apart. They exist only in this dialog; the server stores only their hashes. */
const slips = defineModel<Schemas['PasswordSlip'][]>({ required: true })
const printed = ref(false)
const address = location.origin
watch(slips, () => { printed.value = false })

watchEffect(onCleanup => {
  if (slips.value.length === 0) return
  document.body.classList.add('with-slips')
  onCleanup(() => document.body.classList.remove('with-slips'))
})
useUnloadWarning(() => slips.value.length > 0 && !printed.value)

function print() {
  window.print()
  printed.value = true
}

async function close() {
  if (printed.value || await confirmAction('密码条尚未打印，关闭后无法再次查看。需要时可到“账号与岗位”重发。', '关闭')) slips.value = []
}
</script>

<template>
  <el-dialog :model-value="slips.length > 0" :title="`初始密码条 ${slips.length} 张`" width="min(900px, 94vw)" top="5vh" append-to-body destroy-on-close
    modal-class="slips-dialog" :close-on-click-modal="false" :before-close="close">
    <p class="no-print stressed caution gap-below">密码仅显示一次。请打印，沿虚线剪开，交给本人。</p>
    <ul class="slips print-whole unmarked">
      <li v-for="slip in slips" :key="slip.accountId" class="keep">
        <b>{{ plainText(slip.name) }}</b>
        <span class="hint">{{ [slip.unit === slip.name ? '' : slip.unit, slip.posts.join('、')].filter(Boolean).map(plainText).join(' · ') }}</span>
        <dl>
          <dt>网址</dt><dd>{{ (slip.address ?? address) || '请向生态环境部门咨询' }}</dd>
          <dt>账号</dt><dd class="typed" data-slip="account">{{ slip.userName }}</dd>
          <dt>初始密码</dt><dd class="typed" data-slip="password">{{ slip.password }}</dd>
        </dl>
        <span class="hint">密码区分大小写，短横线也须输入。首次登录须修改密码，修改后请销毁本密码条。</span>
      </li>
    </ul>
    <template #footer>
      <el-button type="primary" @click="print">打印密码条</el-button>
      <el-button @click="close">完成</el-button>
    </template>
  </el-dialog>
</template>

<style scoped>
.slips { display: grid; grid-template-columns: repeat(auto-fill, minmax(320px, 1fr)); max-height: 64vh; padding: 1px; overflow: auto; }
li { display: flex; flex-direction: column; padding: var(--gap-4); border: 1px dashed var(--paused); color: var(--ink); }
b { font-size: 16px; }
dl { display: grid; grid-template-columns: max-content 1fr; align-items: baseline; gap: 2px var(--gap-3); margin: var(--gap-2) 0; }
.typed { font-family: var(--mono); font-size: 17px; letter-spacing: 1px; }
</style>

<style>
@media print {
  body.with-slips { height: auto; overflow: visible !important; width: auto !important; }
  body.with-slips > :not(.slips-dialog), .slips-dialog .el-dialog__header, .slips-dialog .el-dialog__footer { display: none !important; }
  .slips-dialog, .slips-dialog .el-overlay-dialog { position: static !important; height: auto !important;
    overflow: visible !important; background: none !important; }
  .slips-dialog .el-dialog { width: auto !important; margin: 0 !important; padding: 0; box-shadow: none; }
}
</style>
