<script setup lang="ts">
import { computed } from 'vue'
import { copyText } from '@/ui/copyText'

/** Shows a new secret once, only while the dialog stays open. */
const secret = defineModel<string>({ required: true })
const example = computed(() => `curl -H "Authorization: Bearer 密钥" ${location.origin}/api/divisions/tree`)
const copy = () => copyText(secret.value)
</script>

<template>
  <el-dialog :model-value="secret !== ''" title="请保存密钥" width="min(680px, 94vw)" append-to-body :close-on-click-modal="false" :close-on-press-escape="false"
    :show-close="false">
    <p>密钥仅显示一次，遗失后只能轮换。请通过安全途径交给对方，请勿发到聊天群。</p>
    <code class="secret">{{ secret }}</code>
    <slot><p class="hint">对方可按以下方式测试：<code>{{ example }}</code></p></slot>
    <template #footer><el-button @click="copy">复制</el-button><el-button type="primary" @click="secret = ''">已保存</el-button></template>
  </el-dialog>
</template>

<style scoped>
code { display: block; font-family: var(--mono); word-break: break-all; }
.secret { margin: var(--gap-3) 0; padding: var(--gap-3); color: var(--ink); background: var(--accent-soft); border-radius: var(--radius); user-select: all; }
</style>
