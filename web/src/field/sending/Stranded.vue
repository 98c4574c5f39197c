<script setup lang="ts">
import { forget, stranded, waitingWords } from '../vault/stranded'

/** Lists the data outside any notebook that was unsent when the key was lost, and says what happens to it. */
</script>

<template>
  <div v-for="one in stranded" :key="one.id" class="note" :class="{ bad: !one.key }">
    <p v-if="one.key">旧钥匙加密的{{ waitingWords[one.name] }}还在手机里。{{ one.refused ?? '登录并联网后，由服务器打开，照常传。' }}</p>
    <template v-else>
      <p>旧钥匙加密的{{ waitingWords[one.name] }}读不出来了，服务器也打不开。请对照服务器上已有的，把消息和交接重新登记；轨迹这一段是空白。</p>
      <button type="button" class="plain" @click="forget(one.id)">知道了</button>
    </template>
  </div>
</template>
