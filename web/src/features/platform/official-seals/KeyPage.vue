<script setup lang="ts">
import PageTitle from '@/frame/PageTitle.vue'
import SigningKeys from '../signing/SigningKeys.vue'
</script>

<template>
  <div>
    <PageTitle />
    <p class="hint gap-around">密钥有了证书以后，到<RouterLink to="/official-seals">电子印章</RouterLink>登记印章并选用它。</p>
    <SigningKeys />
  </div>
</template>
