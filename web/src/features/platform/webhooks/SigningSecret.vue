<script setup lang="ts">
import SecretOnce from '../api-keys/SecretOnce.vue'

const secret = defineModel<string>({ required: true })
</script>

<template>
  <SecretOnce v-model="secret">
    <p class="hint">对方据此核验每条推送的签名，按 <span lang="en">Standard Webhooks</span> 规范。对方配置完成后，点击“发送测试”。</p>
  </SecretOnce>
</template>
