<script setup lang="ts">
import PageTitle from '@/frame/PageTitle.vue'
import SigningKeys from '../signing/SigningKeys.vue'
</script>

<template>
  <div>
    <PageTitle />
    <p class="hint gap-around">密钥取得证书后，请到<RouterLink to="/official-seals">电子印章</RouterLink>登记印章并选用该密钥。</p>
    <SigningKeys />
  </div>
</template>
