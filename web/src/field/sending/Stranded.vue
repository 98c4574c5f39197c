<script setup lang="ts">
import { forget, stranded, waitingWords } from '../vault/stranded'

/** Lists the data outside any notebook that was unsent when the key was lost, and says what happens to it. */
</script>

<template>
  <div v-for="one in stranded" :key="one.id" class="note" :class="{ bad: !one.key }">
    <p v-if="one.key">旧密钥加密的{{ waitingWords[one.name] }}仍在手机中。{{ one.refused ?? '登录并联网后，由服务器解密，正常上传。' }}</p>
    <template v-else>
      <p>旧密钥加密的{{ waitingWords[one.name] }}已无法读取，服务器也无法解密。请对照服务器上的已有记录，重新登记消息和交接；该段轨迹为空白。</p>
      <button type="button" class="plain" @click="forget(one.id)">知道了</button>
    </template>
  </div>
</template>
